import { AsyncLocalStorage } from 'node:async_hooks';

/**
 * This file lets one thread cancel a prediction that runs in another. A simulation reads no messages, and terminating
 * its thread would lose the compiled code and the cached samples.
 */

export type CancelFlag = Int32Array;

const flagOfCall = new AsyncLocalStorage<CancelFlag | undefined>();

export const newCancelFlag = (): CancelFlag => new Int32Array(new SharedArrayBuffer(4));

export function cancel(flag: CancelFlag): void {
  Atomics.store(flag, 0, 1);
}

export const isCancelled = (flag: CancelFlag): boolean => Atomics.load(flag, 0) === 1;

/** Runs `work`, whose calls of `throwIfCancelled` obey the flag. */
export function cancellable<T>(flag: CancelFlag | undefined, work: () => T): T {
  return flag === undefined ? work() : flagOfCall.run(flag, work);
}

/** Call where a simulation can end without leaving a cache half updated. */
export function throwIfCancelled(): void {
  const flag = flagOfCall.getStore();
  if (flag !== undefined && isCancelled(flag)) throw new Error('The prediction was cancelled.');
}
