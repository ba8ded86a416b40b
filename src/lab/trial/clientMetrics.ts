import type { Acknowledgement } from '../cluster/clusterEvents';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { ascending, quantile } from '../../shared/basics/quantile';
import { commitMsCounts } from './commitLatencies';

/**
 * Returns the longest gap without a client acknowledgement in a time range, including the gaps at both ends, ms.
 * @param acknowledged sorted by time
 */
export function longestGapMs(
  acknowledged: readonly Acknowledgement[],
  fromMs: number,
  untilMs: number,
): number {
  let beforeMs = fromMs;
  let longestMs = 0;
  for (const { atMs, forChecks } of acknowledged) {
    if (forChecks || atMs <= fromMs || atMs >= untilMs) continue;
    longestMs = Math.max(longestMs, atMs - beforeMs);
    beforeMs = atMs;
  }
  return Math.max(longestMs, untilMs - beforeMs);
}

/**
 * Returns the longest gap between client acknowledgements around a disturbance, ms. Gaps are measured from the last
 * acknowledgement before the disturbance, or from the disturbance if there was none.
 *
 * @param acknowledged sorted by time
 * @param recoveredMs time of recovery, or null if the cluster did not recover
 * @returns null if no command was acknowledged after the recovery
 */
export function clientDowntimeMs(
  acknowledged: readonly Acknowledgement[],
  disturbedMs: number,
  recoveredMs: number | null,
): number | null {
  const counted = acknowledged.filter(({ forChecks }) => !forChecks);
  const last = counted.at(-1);
  if (last === undefined || recoveredMs === null || last.atMs <= recoveredMs) return null;
  const before = counted.findLast(({ atMs }) => atMs <= disturbedMs);
  return longestGapMs(counted, before?.atMs ?? disturbedMs, last.atMs);
}

type ClientColumns = Pick<
  TrialRecord,
  'clientDowntimeMs' | 'acknowledgedCommands' | 'commitMsCounts' | 'commitP50Ms' | 'commitP99Ms'
>;

/** Computes a trial's client downtime and commit latencies for a time range. @param acknowledged sorted by time */
export function clientColumns(
  acknowledged: readonly Acknowledgement[],
  fromMs: number,
  untilMs: number,
): ClientColumns {
  // A read for the checks takes the place of a load command, so it counts towards throughput. It commits nothing.
  const within = acknowledged.filter(({ atMs }) => atMs >= fromMs && atMs < untilMs);
  const latencies = within.filter(({ forChecks }) => !forChecks).map(({ latencyMs }) => latencyMs);
  const sortedMs = Float64Array.from(latencies).sort();
  const sorted = ascending(sortedMs);
  return {
    clientDowntimeMs: longestGapMs(acknowledged, fromMs, untilMs),
    acknowledgedCommands: within.length,
    commitMsCounts: commitMsCounts(sortedMs),
    commitP50Ms: quantile(sorted, 0.5),
    commitP99Ms: quantile(sorted, 0.99),
  };
}
