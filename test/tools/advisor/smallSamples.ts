import { onTestFinished } from 'vitest';
import { Failovers, type Failover } from '../../../src/lab/simulation/failover';

/**
 * For the rest of the test, every simulation repeats its first crashes instead of simulating more. Use this only for
 * properties of `systemAdvice` that hold for any sample: predictions of the built-in nodes are cached beyond a test.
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
  onTestFinished(() => {
    Object.defineProperty(Failovers.prototype, 'next', original);
  });
}
