import { unreachable } from '../basics/errors';
import { delayQuantile, medianOf, normalQuantile } from './delayTail';
import { LONGEST_DELAY_MS, type Distribution } from './distribution';

/**
 * Scales a delay distribution by the factor `times`, capping its parameters at `LONGEST_DELAY_MS`.
 *
 * @param addedMs a time added to every scaled delay
 */
export function scaledDelay(delay: Distribution, times: number, addedMs = 0): Distribution {
  if (delay.kind !== 'spikes') return scaledPlain(delay, times, addedMs);
  return {
    ...delay,
    usual: scaledPlain(delay.usual, times, addedMs),
    spike: scaledPlain(delay.spike, times, addedMs),
  };
}

type PlainDelay = Exclude<Distribution, { kind: 'spikes' }>;

function scaledPlain(delay: PlainDelay, times: number, addedMs: number): PlainDelay {
  const scaled = (ms: number): number => Math.min(LONGEST_DELAY_MS, ms * times + addedMs);
  switch (delay.kind) {
    case 'fixed':
      return { ...delay, ms: scaled(delay.ms) };
    case 'uniform':
      return { ...delay, minMs: scaled(delay.minMs), maxMs: scaled(delay.maxMs) };
    case 'normal':
      return { ...delay, meanMs: scaled(delay.meanMs), sdMs: Math.min(LONGEST_DELAY_MS, delay.sdMs * times) };
    case 'lognormal':
      return addedMs > 0 ? fitted(delay, scaled) : { ...delay, medianMs: scaled(delay.medianMs) };
    case 'exponential':
      return addedMs > 0 ? fitted(delay, scaled) : { ...delay, meanMs: scaled(delay.meanMs) };
    case 'empirical':
      return { ...delay, samplesMs: delay.samplesMs.map(scaled) };
    case 'histogram':
      return {
        ...delay,
        buckets: delay.buckets.map(({ fromMs, toMs, count }) => ({
          fromMs: scaled(fromMs),
          toMs: scaled(toMs),
          count,
        })),
      };
    default:
      return unreachable(delay);
  }
}

/** The quantile at which a fitted tail is exact. One write in a million is about one per day. */
const FAR_TAIL = 1 - 1e-6;

/** Approximates a changed delay that no kind can express, by a lognormal one with the same median and far tail. */
function fitted(delay: PlainDelay, change: (ms: number) => number): PlainDelay {
  const medianMs = change(medianOf(delay));
  const sigma = Math.log(change(delayQuantile(FAR_TAIL, delay)) / medianMs) / normalQuantile(FAR_TAIL);
  return { kind: 'lognormal', medianMs, sigma };
}
