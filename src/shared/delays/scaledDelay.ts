import { unreachable } from '../basics/errors';
import { LONGEST_DELAY_MS, type Distribution } from './distribution';

/** Scales a delay distribution by the factor `times`, capping its parameters at `LONGEST_DELAY_MS`. */
export function scaledDelay(delay: Distribution, times: number): Distribution {
  return delay.kind === 'spikes'
    ? { ...delay, usual: scaledPlain(delay.usual, times), spike: scaledPlain(delay.spike, times) }
    : scaledPlain(delay, times);
}

type PlainDelay = Exclude<Distribution, { kind: 'spikes' }>;

function scaledPlain(delay: PlainDelay, times: number): PlainDelay {
  const scaled = (ms: number): number => Math.min(LONGEST_DELAY_MS, ms * times);
  switch (delay.kind) {
    case 'fixed':
      return { ...delay, ms: scaled(delay.ms) };
    case 'uniform':
      return { ...delay, minMs: scaled(delay.minMs), maxMs: scaled(delay.maxMs) };
    case 'normal':
      return { ...delay, meanMs: scaled(delay.meanMs), sdMs: scaled(delay.sdMs) };
    case 'lognormal':
      return { ...delay, medianMs: scaled(delay.medianMs) };
    case 'exponential':
      return { ...delay, meanMs: scaled(delay.meanMs) };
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
