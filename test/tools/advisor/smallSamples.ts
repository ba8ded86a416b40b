import { onTestFinished } from 'vitest';
import { Failovers, type Failover } from '../../../src/lab/predict/failovers/failover';
import { cached, LruCache } from '../../../src/shared/basics/cache';

/** The stand-ins for the product's caches, by sample size. */
const smallCaches = new Map<number, WeakMap<object, Map<string, unknown>>>();

/**
 * For the rest of the test, every simulation repeats its first crashes instead of simulating more. Use this only for
 * wording, and for properties of any sample. Tests with one sample size share their answers, which no other test sees.
 *
 * @param crashes the number of different crashes per simulation
 */
export function useSmallSamples(crashes = 300): void {
  const original = Object.getOwnPropertyDescriptor(Failovers.prototype, 'next')!;
  const samples = new WeakMap<Failovers, { first: Failover[]; asked: number }>();
  // `vi.spyOn` would keep the arguments of millions of calls.
  Failovers.prototype.next = function () {
    const sample = cached(samples, this, () => ({ first: [], asked: 0 }));
    return (sample.first[sample.asked++ % crashes] ??= original.value.call(this));
  };
  const sharedCaches = Object.getOwnPropertyDescriptors(LruCache.prototype);
  const ownCaches = cached(smallCaches, crashes, () => new WeakMap());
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
