import { mean, sampleStandardDeviation } from 'simple-statistics';
import { seededRandom } from '../../node/random';
import { Z_95 } from '../../shared/basics/proportion';
import { ascending, quantile } from '../../shared/basics/quantile';

const RESAMPLES = 1000;
/** Sample size from which the mean is practically normal, so that bootstrap resampling is skipped. */
const MANY_SAMPLES = 10_000;

export interface MeanInterval {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Returns the mean with its 95% percentile bootstrap interval (Efron 1979), from 1,000 resamples. With 10,000 samples
 * or more it uses the normal interval, to which the bootstrap converges. Deterministic for the same samples and seed.
 *
 * @returns null with fewer than two samples
 */
export function bootstrapMean(samples: ArrayLike<number>, seed: number): MeanInterval | null {
  const n = samples.length;
  if (n < 2) return null;
  const values = Array.from(samples);
  const average = mean(values);
  if (n >= MANY_SAMPLES) {
    const halfWidth = (Z_95 * sampleStandardDeviation(values)) / Math.sqrt(n);
    return { mean: average, low: average - halfWidth, high: average + halfWidth };
  }
  const random = seededRandom(seed);
  const means = new Float64Array(RESAMPLES);
  for (let resample = 0; resample < RESAMPLES; resample++) {
    let sum = 0;
    for (let drawn = 0; drawn < n; drawn++) sum += values[Math.floor(random() * n)] ?? 0;
    means[resample] = sum / n;
  }
  const sorted = ascending(means.sort());
  return {
    mean: average,
    low: quantile(sorted, 0.025) ?? average,
    high: quantile(sorted, 0.975) ?? average,
  };
}
