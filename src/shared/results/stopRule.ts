import type { Experiment } from '../experiment/experiment';
import type { StopRule } from '../experiment/precision';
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
  if ('halfWidth' in stop) {
    const { low, high } = wilson(counted.splits, counted.trials);
    return (high - low) / 2 <= stop.halfWidth;
  }
  const halfWidthMs = halfWidthOf(counted, stop.downtime);
  return halfWidthMs !== null && halfWidthMs <= stop.halfWidthMs;
}

/** How many trials there will be, estimated from those that are done. */
export function expectedTrials(stop: StopRule, counted: TrialCounts): number {
  if ('trials' in stop) return stop.trials;
  const { trials } = counted;
  return Math.min(stop.maxTrials, Math.max(estimatedTrials(stop, counted), stop.minTrials, trials));
}

function estimatedTrials(stop: Exclude<StopRule, { readonly trials: number }>, counted: TrialCounts): number {
  const { trials, splits } = counted;
  // One success and one failure are added: no split vote in a few trials does not mean a rate of 0.
  if ('halfWidth' in stop) return trialsForHalfWidth((splits + 1) / (trials + 2), stop.halfWidth);
  const halfWidthMs = halfWidthOf(counted, stop.downtime);
  // The interval narrows with the square root of the number of trials.
  return halfWidthMs === null ? stop.maxTrials : Math.ceil(trials * (halfWidthMs / stop.halfWidthMs) ** 2);
}

/** Half the width of a quantile's interval, ms; null where a bound is unknown. */
function halfWidthOf({ interval }: TrialCounts, quantile: keyof DowntimeIntervals): number | null {
  const { low = null, high = null } = interval(quantile) ?? {};
  return low === null || high === null ? null : (high - low) / 2;
}
