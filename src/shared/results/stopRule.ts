import type { Experiment } from '../experiment/experiment';
import type { Precision, StopRule } from '../experiment/precision';
import { trialsForHalfWidth, wilson } from '../basics/proportion';
import type { RunSummary } from './runStatistics';
import type { DowntimeIntervals, QuantileInterval } from '../basics/estimates';

/** What decides whether there are enough trials. */
export interface TrialCounts {
  readonly trials: number;
  /** Trials with a split vote. */
  readonly splits: number;
  /** The 95% interval of a quantile of downtime, ms; null where it was not recorded. */
  readonly interval: (quantile: keyof DowntimeIntervals) => QuantileInterval | null;
}

/** When an experiment has enough trials. */
export function stopRuleOf({ trials, precision }: Pick<Experiment, 'trials' | 'precision'>): StopRule {
  return precision === null ? { trials } : { ...precision, maxTrials: trials };
}

export function countsOf({ trials, splitVoteRate, downtimeIntervals }: RunSummary): TrialCounts {
  return {
    trials,
    splits: splitVoteRate.successes,
    interval: (quantile) => downtimeIntervals?.[quantile] ?? null,
  };
}

export function mostTrials(stop: StopRule): number {
  return 'trials' in stop ? stop.trials : stop.maxTrials;
}

/** Are there enough trials? Ask after each trial: then a run always ends with the same one. */
export function isEnough(stop: StopRule, counted: TrialCounts): boolean {
  if (counted.trials >= mostTrials(stop)) return true;
  if ('trials' in stop || counted.trials < stop.minTrials) return false;
  return halfWidthOf(stop, counted) <= wantedHalfWidth(stop);
}

/** How many trials there will be, estimated from those that are done. */
export function expectedTrials(stop: StopRule, counted: TrialCounts): number {
  if ('trials' in stop) return stop.trials;
  const { trials } = counted;
  return Math.min(stop.maxTrials, Math.max(trialsForPrecision(stop, counted), stop.minTrials, trials));
}

/** An estimate of the trials, in all, that reach a precision; Infinity while the interval is unbounded. */
export function trialsForPrecision(precision: Precision, counted: TrialCounts): number {
  const { trials, splits } = counted;
  // One success and one failure are added: no split vote in a few trials does not mean a rate of 0.
  if ('halfWidth' in precision) return trialsForHalfWidth((splits + 1) / (trials + 2), precision.halfWidth);
  // The interval narrows with the square root of the number of trials.
  return Math.ceil(Math.max(1, trials) * (halfWidthOf(precision, counted) / precision.halfWidthMs) ** 2);
}

/** Half the width of the interval that a precision refers to, as a share or in ms; Infinity where a bound is unknown. */
export function halfWidthOf(precision: Precision, { splits, trials, interval }: TrialCounts): number {
  const bounds = 'halfWidth' in precision ? wilson(splits, trials) : interval(precision.downtime);
  const { low = null, high = null } = bounds ?? {};
  return low === null || high === null ? Infinity : (high - low) / 2;
}

/** The greatest `halfWidthOf` that a precision accepts. */
export function wantedHalfWidth(precision: Precision): number {
  return 'halfWidth' in precision ? precision.halfWidth : precision.halfWidthMs;
}
