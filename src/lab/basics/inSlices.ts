import { setImmediate as nextTurn } from 'node:timers/promises';

/** Time after which the work gives way to timers and messages, ms. */
const SLICE_MS = 4;

/** Maps mostly synchronous `work` over the items in order, without holding up the cluster or the window's frames. */
export async function inSlices<T, R>(all: Iterable<T>, work: (one: T) => R | Promise<R>): Promise<R[]> {
  const done: R[] = [];
  let sliceEndMs = performance.now() + SLICE_MS;
  for (const one of all) {
    done.push(await work(one));
    if (performance.now() < sliceEndMs) continue;
    await nextTurn();
    sliceEndMs = performance.now() + SLICE_MS;
  }
  return done;
}
