import { onTestFinished } from 'vitest';
import { Failovers, type Failover } from '../../../src/lab/simulation/failover';
import { cached, LruCache } from '../../../src/shared/basics/cache';

/**
 * For the rest of the test, every simulation repeats its first crashes instead of simulating more. Use this only for
 * statements that hold for any sample. The test gets caches of its own, so that no other test sees its figures.
 *
 * @param crashes the number of different crashes per simulation
 */
export function useSmallSamples(crashes: number): void {
  const original = Object.getOwnPropertyDescriptor(Failovers.prototype, 'next')!;
  const samples = new WeakMap<Failovers, Failover[]>();
  // `vi.spyOn` would keep the arguments of millions of calls.
  Failovers.prototype.next = function (stream) {
    if (stream === undefined) return original.value.call(this);
    const sample = samples.get(this) ?? [];
    if (sample.length === 0) samples.set(this, sample);
    return (sample[stream % crashes] ??= original.value.call(this, stream));
  };
  const sharedCaches = Object.getOwnPropertyDescriptors(LruCache.prototype);
  const ownCaches = new WeakMap<object, Map<string, unknown>>();
  LruCache.prototype.get = function (key) {
    return ownCaches.get(this)?.get(key);
  };
  LruCache.prototype.set = function (key, value) {
    cached(ownCaches, this, () => new Map()).set(key, value);
  };
  onTestFinished(() => {
    Object.defineProperties(LruCache.prototype, sharedCaches);
    Object.defineProperty(Failovers.prototype, 'next', original);
  });
}
