import type { TrialPoint } from '../../../shared/results/trialRecord';
import type { Histogram } from '../../../shared/basics/histogram';

/** Returns the numbers of the trials in the histogram bin containing `x` ms, shortest downtime first. */
export function trialsAt(
  trials: readonly TrialPoint[],
  bins: Histogram | null,
  x: number,
): readonly number[] {
  if (bins === null) return [];
  const bin = Math.floor((x - bins.start) / bins.width);
  const last = bins.counts.length - 1;
  return trials
    .flatMap(({ trial, downtimeMs }) => (downtimeMs === null ? [] : [{ trial, downtimeMs }]))
    .filter(({ downtimeMs }) => Math.min(last, Math.floor((downtimeMs - bins.start) / bins.width)) === bin)
    .sort((a, b) => a.downtimeMs - b.downtimeMs)
    .map(({ trial }) => trial);
}

/** Returns all trial numbers, slowest first: trials that never recovered, then by descending downtime. */
export function slowestFirst(trials: readonly TrialPoint[]): readonly number[] {
  return trials
    .toSorted((a, b) => (b.downtimeMs ?? Infinity) - (a.downtimeMs ?? Infinity) || a.trial - b.trial)
    .map(({ trial }) => trial);
}
