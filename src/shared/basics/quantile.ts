import { gammaln } from 'simple-statistics';

/** Samples in ascending order. */
export interface Ascending {
  readonly size: number;
  at(rank: number): number | undefined;
}

export function ascending(sorted: ArrayLike<number>): Ascending {
  return { size: sorted.length, at: (rank) => sorted[rank] };
}

/**
 * Returns the p-quantile, interpolated linearly between order statistics as in NumPy, pandas and spreadsheets (Hyndman
 * and Fan's type 7). The simple-statistics package uses another definition, which would disagree with what users
 * compute from the exported CSV.
 *
 * @param p between 0 and 1
 * @param censored number of further samples known only to exceed all of `samples` (capped trials)
 * @returns null if there are no samples, or if the quantile falls among the censored samples
 */
export function quantile(samples: Ascending, p: number, censored = 0): number | null {
  const position = (samples.size + censored - 1) * p;
  const below = samples.at(Math.floor(position));
  const above = samples.at(Math.ceil(position));
  if (below === undefined || above === undefined) return null;
  return below + (above - below) * (position - Math.floor(position));
}

/**
 * Whether n samples are enough for the p-quantile, meaning that at least one is expected beyond it on each side. With
 * fewer than 100 samples, the 99th percentile would depend on the maximum.
 */
export function isInnerQuantile(n: number, p: number): boolean {
  // Allow for floating-point error: 10 × (1 − 0.9) is slightly below 1.
  return Math.min(p, 1 - p) * n >= 1 - 1e-9;
}

/** Returns the p-quantile, or null if there are too few samples to estimate it (see `isInnerQuantile`). */
export function innerQuantile(samples: Ascending, p: number, censored = 0): number | null {
  return isInnerQuantile(samples.size + censored, p) ? quantile(samples, p, censored) : null;
}

/** A quantile's confidence interval as 1-based ranks. A bound is null if even the extreme sample gives none. */
export interface RankInterval {
  readonly low: number | null;
  readonly high: number | null;
}

/**
 * Returns the ranks of the order statistics that bound the p-quantile with at least the given confidence, for any
 * distribution (exact, from the binomial). At n = 1000 and 95%: 469–532 for the median, 983–997 for p99.
 *
 * @param n number of samples, including capped trials
 * @param p strictly between 0 and 1
 */
export function quantileRanks(n: number, p: number, confidence = 0.95): RankInterval {
  const tail = (1 - confidence) / 2;
  const low = binomialQuantile(n, p, tail);
  const high = binomialQuantile(n, p, 1 - tail) + 1;
  return { low: low < 1 ? null : low, high: high > n ? null : high };
}

/** Returns the p-quantile's confidence interval in the samples' unit. A bound is null if it is unknown. */
export function quantileInterval(
  samples: Ascending,
  p: number,
  censored = 0,
  confidence = 0.95,
): { readonly low: number | null; readonly high: number | null } {
  const { low, high } = quantileRanks(samples.size + censored, p, confidence);
  return {
    low: low === null ? null : (samples.at(low - 1) ?? null),
    high: high === null ? null : (samples.at(high - 1) ?? null),
  };
}

/** Returns the smallest k such that P(X ≤ k) ≥ `probability`, for X ~ Binomial(n, p). */
function binomialQuantile(n: number, p: number, probability: number): number {
  const spread = Math.sqrt(n * p * (1 - p));
  // Start twelve standard deviations below the mean: the probability mass below that is negligible.
  let k = Math.max(0, Math.floor(n * p - 12 * spread - 12));
  let mass = Math.exp(
    gammaln(n + 1) - gammaln(k + 1) - gammaln(n - k + 1) + k * Math.log(p) + (n - k) * Math.log1p(-p),
  );
  let cumulative = mass;
  while (cumulative < probability && k < n) {
    mass *= ((n - k) / (k + 1)) * (p / (1 - p));
    k += 1;
    cumulative += mass;
  }
  return k;
}
