import { TOLERANCE, type Agreement, type QuantileComparison } from '../../shared/predict/agreement';
import { ascending, isInnerQuantile, quantile, quantileRanks } from '../../shared/basics/quantile';

export interface Downtimes {
  /** Downtimes of the uncapped trials in ascending order, ms. */
  readonly downtimesMs: ArrayLike<number>;
  /** Number of additional trials that hit their time cap. They count as longer than all others. */
  readonly capped: number;
}

type Direction = NonNullable<Agreement['direction']>;

/** A statistic in which measured and predicted downtimes differ by more than tolerance plus sampling error. */
export type Excess =
  | { readonly at: 'p50' | 'p99'; readonly direction: Direction }
  | {
      readonly at: 'share';
      readonly direction: Direction;
      readonly atMs: number;
      /** Fraction of measured trials with a downtime of at most `atMs`. */
      readonly measuredShare: number;
      readonly predictedShare: number;
    };

/**
 * Confidence level of each of two intervals, so that the interval of their difference has at least 95% (Bonferroni).
 */
const EACH_INTERVAL = 0.975;
/** The Kolmogorov–Smirnov coefficient at the 0.5% level. The level is low because the quantiles are tested as well. */
const KS_COEFFICIENT = Math.sqrt(-Math.log(0.005 / 2) / 2);
/**
 * The measured p99 is compared with the predicted p98.5 to p99.5. Where about 1% of trials need another term, a
 * tolerated difference in that share moves the p99 by a whole election timeout.
 */
const P99_BAND = [0.985, 0.995] as const;

export function countOf({ downtimesMs, capped }: Downtimes): number {
  return downtimesMs.length + capped;
}

export function toleranceAt(predictedMs: number): number {
  const { share, leastMs } = TOLERANCE.downtime;
  return Math.max(leastMs, share * predictedMs);
}

/**
 * Tests measured against predicted downtimes: the median, then the p99, then the whole distribution. Neither sample may
 * be empty.
 *
 * @param shareTolerance the fraction of trials that may lie outside the tolerance
 * @returns the first significant difference, or null if there is none
 */
export function downtimeExcess(
  measured: Downtimes,
  predicted: Downtimes,
  shareTolerance: number,
): Excess | null {
  return (
    medianExcess(measured, predicted) ??
    tailExcess(measured, predicted) ??
    shareExcess(measured, predicted, shareTolerance)
  );
}

export function compareQuantile(measured: Downtimes, predicted: Downtimes, p: number): QuantileComparison {
  const measuredMs = quantile(ascending(measured.downtimesMs), p, measured.capped);
  const predictedMs = quantile(ascending(predicted.downtimesMs), p, predicted.capped);
  const [ours, theirs] = [boundsOf(measured, p), boundsOf(predicted, p)];
  return {
    measuredMs,
    predictedMs,
    differenceMs: difference(measuredMs, predictedMs),
    lowMs: finite(difference(ours.low, theirs.high)),
    highMs: finite(difference(ours.high, theirs.low)),
  };
}

/** Confidence bounds of a quantile, ms; null where unknown. A lower bound among the capped trials is infinite. */
function boundsOf(
  sample: Downtimes,
  p: number,
): { readonly low: number | null; readonly high: number | null } {
  const { downtimesMs } = sample;
  const { low, high } = quantileRanks(countOf(sample), p, EACH_INTERVAL);
  return {
    low: low === null ? null : (downtimesMs[low - 1] ?? Infinity),
    high: high === null ? null : (downtimesMs[high - 1] ?? null),
  };
}

function difference(a: number | null, b: number | null): number | null {
  return a === null || b === null ? null : a - b;
}

function finite(ms: number | null): number | null {
  return Number.isFinite(ms) ? ms : null;
}

function medianExcess(measured: Downtimes, predicted: Downtimes): Excess | null {
  const { predictedMs, lowMs, highMs } = compareQuantile(measured, predicted, 0.5);
  return quantileExcess('p50', predictedMs, lowMs, highMs);
}

function tailExcess(measured: Downtimes, predicted: Downtimes): Excess | null {
  if (!isInnerQuantile(countOf(measured), 0.99)) return null;
  const { low, high } = boundsOf(measured, 0.99);
  return quantileExcess(
    'p99',
    quantile(ascending(predicted.downtimesMs), 0.99, predicted.capped),
    difference(low, boundsOf(predicted, P99_BAND[1]).high),
    difference(high, boundsOf(predicted, P99_BAND[0]).low),
  );
}

/** Reports a difference if the confidence interval of measured − predicted is beyond the tolerance. */
function quantileExcess(
  at: 'p50' | 'p99',
  predictedMs: number | null,
  lowMs: number | null,
  highMs: number | null,
): Excess | null {
  if (predictedMs === null) return null;
  const toleranceMs = toleranceAt(predictedMs);
  if (lowMs !== null && lowMs > toleranceMs) return { at, direction: 'slower' };
  return highMs !== null && highMs < -toleranceMs ? { at, direction: 'faster' } : null;
}

/** A Kolmogorov–Smirnov test against the predicted distribution, shifted by the tolerance in either direction. */
function shareExcess(measured: Downtimes, predicted: Downtimes, shareTolerance: number): Excess | null {
  const limit = shareTolerance + KS_COEFFICIENT * Math.sqrt(1 / countOf(measured) + 1 / countOf(predicted));
  const slower = greatestLead(predicted, measured);
  const faster = greatestLead(measured, predicted);
  const { share, atMs } = slower.share > faster.share ? slower : faster;
  if (share <= limit) return null;
  return {
    at: 'share',
    direction: slower.share > faster.share ? 'slower' : 'faster',
    atMs,
    measuredShare: shareCounter(measured)(atMs),
    predictedShare: shareCounter(predicted)(atMs),
  };
}

/** Returns the largest gap F_ahead(t) − F_behind(t + tolerance) between two empirical CDFs, and its time t. */
function greatestLead(
  ahead: Downtimes,
  behind: Downtimes,
): { readonly share: number; readonly atMs: number } {
  const shareBehind = shareCounter(behind);
  const total = countOf(ahead);
  let greatest = { share: 0, atMs: 0 };
  for (let i = 0; i < ahead.downtimesMs.length; i++) {
    const atMs = ahead.downtimesMs[i] ?? Infinity;
    const share = (i + 1) / total - shareBehind(atMs + toleranceAt(atMs));
    if (share > greatest.share) greatest = { share, atMs };
  }
  return greatest;
}

/** Returns the sample's empirical CDF as a function, which must be called with non-decreasing times. */
function shareCounter(sample: Downtimes): (atMs: number) => number {
  const total = countOf(sample);
  let ended = 0;
  return (atMs) => {
    while ((sample.downtimesMs[ended] ?? Infinity) <= atMs) ended += 1;
    return ended / total;
  };
}
