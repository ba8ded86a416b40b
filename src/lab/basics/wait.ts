import { monotonicMs } from '../../shared/basics/time';

/** Resolves at `atMs` (monotonic ms) or up to a few ms later. Too inaccurate for measurements. */
export async function sleepUntil(atMs: number): Promise<void> {
  for (let leftMs = atMs - monotonicMs(); leftMs > 0; leftMs = atMs - monotonicMs()) {
    await new Promise((resolve) => setTimeout(resolve, Math.ceil(leftMs)));
  }
}

/** Waits for all promises to settle and returns their results in order. @throws the first error in that order */
export async function allEnded<T>(work: Iterable<Promise<T>>): Promise<T[]> {
  const ends = await Promise.allSettled(work);
  return ends.map((end) => {
    if (end.status === 'rejected') throw end.reason;
    return end.value;
  });
}
