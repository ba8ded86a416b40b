import { seededRandom, type Random } from '../../node/random';
import type { Proportion } from '../../shared/basics/estimates';
import { ascending, isInnerQuantile, quantile } from '../../shared/basics/quantile';

/** A difference of two estimates with its 95% confidence interval. Fields are null if there are too few samples. */
export interface Difference {
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** Samples in ascending order, plus the number of right-censored samples, known only to exceed all of them. */
export interface CensoredSamples {
  readonly sorted: ArrayLike<number>;
  readonly censored: number;
}

/**
 * The difference of two proportions, a − b, with Newcombe's interval from the two Wilson intervals (Statistics in
 * Medicine 17, 1998, method 10): 56/70 − 48/80 = 0.2, 95% 0.0524 to 0.3339.
 */
export function proportionDifference(a: Proportion, b: Proportion): Difference {
  if (a.value === null || b.value === null) return { value: null, low: null, high: null };
  const value = a.value - b.value;
  return {
    value,
    low: value - Math.hypot(a.value - a.low, b.high - b.value),
    high: value + Math.hypot(a.high - a.value, b.value - b.low),
  };
}

const RESAMPLES = 2000;

/**
 * Returns the difference of two medians, a − b, with its 95% percentile bootstrap interval. Each resample's median is
 * drawn directly, as the k-th smallest of n uniform numbers follows Beta(k, n − k + 1), so the cost does not depend on
 * the sample size. Deterministic for the same samples and seed.
 */
export function medianDifference(a: CensoredSamples, b: CensoredSamples, seed: number): Difference {
  const medians = [medianOf(a), medianOf(b)] as const;
  const value = medians[0] === null || medians[1] === null ? null : medians[0] - medians[1];
  if (value === null) return { value, low: null, high: null };
  const random = seededRandom(seed);
  const drawn = new Float64Array(RESAMPLES);
  for (let i = 0; i < RESAMPLES; i++) drawn[i] = resampledMedian(a, random) - resampledMedian(b, random);
  const sorted = drawn.sort();
  const bound = (p: number): number | null => {
    const at = sorted[Math.round(p * (RESAMPLES - 1))];
    return at === undefined || !Number.isFinite(at) ? null : at;
  };
  return { value, low: bound(0.025), high: bound(0.975) };
}

function medianOf({ sorted, censored }: CensoredSamples): number | null {
  const n = sorted.length + censored;
  return isInnerQuantile(n, 0.5) ? quantile(ascending(sorted), 0.5, censored) : null;
}

/** Draws the median of one bootstrap resample. Returns Infinity if the median is a censored sample. */
function resampledMedian({ sorted, censored }: CensoredSamples, random: Random): number {
  const n = sorted.length + censored;
  const rank = Math.ceil(n / 2);
  const share = beta(rank, n - rank + 1, random);
  const lower = sorted[Math.floor(share * n)] ?? Infinity;
  if (n % 2 === 1) return lower;
  // Draw the next order statistic: the minimum of the n − rank uniform numbers above `share`.
  const next = 1 - (1 - share) * random() ** (1 / (n - rank));
  return (lower + (sorted[Math.min(n - 1, Math.floor(next * n))] ?? Infinity)) / 2;
}

function beta(a: number, b: number, random: Random): number {
  const x = gamma(a, random);
  return x / (x + gamma(b, random));
}

/** Draws from a gamma distribution with shape ≥ 1 (Marsaglia and Tsang, ACM TOMS 26, 2000). */
function gamma(shape: number, random: Random): number {
  const d = shape - 1 / 3;
  const c = 1 / Math.sqrt(9 * d);
  for (;;) {
    const x = normal(random);
    const v = (1 + c * x) ** 3;
    if (v > 0 && Math.log(1 - random()) < 0.5 * x * x + d - d * v + d * Math.log(v)) return d * v;
  }
}

/** Draws a standard normal number with the Box–Muller transform. */
function normal(random: Random): number {
  return Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
}
