import { AsyncLocalStorage } from 'node:async_hooks';

/**
 * This file lets one thread cancel a prediction that runs in another, and a command show its progress. A
 * simulation reads no messages, and terminating its thread would lose the compiled code and the cached samples.
 */

export type CancelFlag = Int32Array;

const watcherOfCall = new AsyncLocalStorage<(events: number) => void>();

export const newCancelFlag = (): CancelFlag => new Int32Array(new SharedArrayBuffer(4));

export function cancel(flag: CancelFlag): void {
  Atomics.store(flag, 0, 1);
}

export const isCancelled = (flag: CancelFlag): boolean => Atomics.load(flag, 0) === 1;

/** Runs `work`, and tells `watcher` of the events that it simulates, every few milliseconds. */
export function watched<T>(watcher: (events: number) => void, work: () => T): T {
  return watcherOfCall.run(watcher, work);
}

/** Runs `work`, whose simulations throw once the flag is set. */
export function cancellable<T>(flag: CancelFlag | undefined, work: () => T): T {
  return watched(() => {
    if (flag !== undefined && isCancelled(flag)) throw new Error('The prediction was cancelled.');
  }, work);
}

/** Call where a simulation can end without leaving a cache half updated, with its events since the last call. */
export function afterWork(events: number): void {
  watcherOfCall.getStore()?.(events);
}
