import type { Distribution } from '../../shared/delays/distribution';
import { unreachable } from '../../shared/basics/errors';
import { histogramQuantile } from '../../shared/delays/histogram';
import type { Random } from '../random';

/** Draws a non-negative delay from the distribution, ms. A fixed delay consumes no random numbers. */
export function drawDelayMs(distribution: Distribution, random: Random): number {
  switch (distribution.kind) {
    case 'fixed':
      return distribution.ms;
    case 'uniform':
      return distribution.minMs + (distribution.maxMs - distribution.minMs) * random();
    case 'normal':
      return Math.max(0, distribution.meanMs + distribution.sdMs * standardNormal(random));
    case 'lognormal':
      return distribution.medianMs * Math.exp(distribution.sigma * standardNormal(random));
    case 'exponential':
      return -distribution.meanMs * Math.log(1 - random());
    case 'empirical':
      return distribution.samplesMs[Math.floor(random() * distribution.samplesMs.length)] ?? 0;
    case 'histogram':
      return histogramQuantile(random(), distribution.buckets);
    case 'spikes':
      return drawDelayMs(random() < distribution.share ? distribution.spike : distribution.usual, random);
    default:
      return unreachable(distribution);
  }
}

/** Draws a standard normal value (Box–Muller). Always consumes two uniforms, so that random streams stay aligned. */
function standardNormal(random: Random): number {
  const radius = Math.sqrt(-2 * Math.log(1 - random()));
  return radius * Math.cos(2 * Math.PI * random());
}
