import type { Experiment } from '../experiment/experiment';
import { DEFAULT_MAX_TRIALS, type Precision, type StopRule } from '../experiment/precision';
import { proportionOf, trialsForHalfWidth } from '../basics/proportion';
import type { RunSummary } from './runStatistics';
import type { DowntimeIntervals, QuantileInterval } from '../basics/estimates';

export interface TrialCounts {
  readonly trials: number;
  readonly splits: number;
  /** Number of trials that were capped before a split vote was seen. Defaults to 0. */
  readonly unknown?: number | undefined;
  /** Returns the 95% confidence interval of a downtime quantile, ms. */
  readonly interval: (quantile: keyof DowntimeIntervals) => QuantileInterval;
}

export function stopRuleOf({ trials, precision }: Pick<Experiment, 'trials' | 'precision'>): StopRule {
  return precision === null ? { trials } : { ...precision, maxTrials: trials };
}

/**
 * Returns the number of trials that a run was meant to have, or null if its `trials` is only an upper limit. A run that
 * ends on a decided target or comparison stores no stop rule, and is known by its limit.
 */
export function plannedTrials({
  trials,
  precision,
}: Pick<Experiment, 'trials' | 'precision'>): number | null {
  return precision !== null || trials === DEFAULT_MAX_TRIALS ? null : trials;
}

export function countsOf({ trials, splitVoteRate, downtimeIntervals }: RunSummary): TrialCounts {
  return {
    trials,
    splits: splitVoteRate.successes,
    unknown: splitVoteRate.unknown,
    interval: (quantile) => downtimeIntervals[quantile],
  };
}

export function mostTrials(stop: StopRule): number {
  return 'trials' in stop ? stop.trials : stop.maxTrials;
}

/** Whether the stop rule is met. Call this after every trial, so that a run always stops at the same trial. */
export function isEnough(stop: StopRule, counted: TrialCounts): boolean {
  if (counted.trials >= mostTrials(stop)) return true;
  if ('trials' in stop || counted.trials < stop.minTrials) return false;
  // A run that cannot become precise ends when it would have been, had its outcomes been known.
  const judged = isTooUncertain(stop, counted) ? { ...counted, unknown: 0 } : counted;
  return halfWidthOf(stop, judged) <= wantedHalfWidth(stop);
}

/** Whether unknown outcomes take up half of the rate's permitted interval. More trials do not narrow that part. */
export function isTooUncertain(precision: Precision, { trials, unknown = 0 }: TrialCounts): boolean {
  return 'halfWidth' in precision && unknown > 0 && unknown >= precision.halfWidth * trials;
}

export function expectedTrials(stop: StopRule, counted: TrialCounts): number {
  if ('trials' in stop) return stop.trials;
  const { trials } = counted;
  return Math.min(stop.maxTrials, Math.max(trialsForPrecision(stop, counted), stop.minTrials, trials));
}

/** Estimates the total trials needed to reach a precision. Infinity while the confidence interval is unbounded. */
export function trialsForPrecision(precision: Precision, counted: TrialCounts): number {
  const { trials, splits, unknown = 0 } = counted;
  if ('halfWidth' in precision) {
    const taken = unknown === 0 || isTooUncertain(precision, counted) ? 0 : unknown / trials / 2;
    // Add one success and one failure, because no split votes in a few trials does not imply a rate of 0.
    return trialsForHalfWidth((splits + 1) / (trials + 2), precision.halfWidth - taken);
  }
  // The interval narrows with the square root of the number of trials.
  return Math.ceil(Math.max(1, trials) * (halfWidthOf(precision, counted) / precision.halfWidthMs) ** 2);
}

/** Returns the confidence interval's current half-width (fraction or ms), or Infinity if it is unbounded. */
export function halfWidthOf(precision: Precision, counted: TrialCounts): number {
  const { splits: successes, trials: n, unknown, interval } = counted;
  const { low, high } =
    'halfWidth' in precision ? proportionOf({ successes, n, unknown }) : interval(precision.downtime);
  return low === null || high === null ? Infinity : (high - low) / 2;
}

/** Returns the largest confidence interval half-width that satisfies a precision, as a fraction or in ms. */
export function wantedHalfWidth(precision: Precision): number {
  return 'halfWidth' in precision ? precision.halfWidth : precision.halfWidthMs;
}
