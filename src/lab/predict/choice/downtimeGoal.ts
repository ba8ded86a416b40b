import type { GoalDowntime } from '../../../shared/predict/advice';
import { busyAndIdle, type ClusterDescription } from '../../../shared/predict/description';
import { sampleOf } from '../clusterModel';
import { BEYOND_CHANCE, explorerOf, ROUGH, stagesUpTo, type SampleSize } from '../failovers/sampleSize';
import { crashesIfAny, goalDowntime } from '../shownFigures';
import { CAUTION, RULED_OUT } from './widths';

/**
 * This file decides whether a cluster's own timeouts meet a downtime goal, with a busy and with an idle leader. A search
 * explores on the failover model. On the full sample, the crashes decide that are also shown.
 */

const isExploring = (size: SampleSize): boolean => size === explorerOf(size);

/** Whether the p99 downtime is not clearly above the limit. The worse it is, the fewer crashes that takes. */
export function mayBeFast(cluster: ClusterDescription, limitMs: number, size: SampleSize): boolean {
  const samples = busyAndIdle(cluster).map((leader) => sampleOf(leader));
  return stagesUpTo(size).every((stage) =>
    samples.every((sample) => {
      const { crashes, misses } = sample.screen(stage, { p99DowntimeMs: limitMs, splitVotes: Infinity });
      return !misses && crashes.p99Ms(stage === ROUGH ? -BEYOND_CHANCE : -RULED_OUT) <= limitMs;
    }),
  );
}

/** Whether the p99 downtime is within the limit, on the full sample with its whole confidence interval. */
export function isFast(cluster: ClusterDescription, limitMs: number, size: SampleSize): boolean {
  const atMostMs = (leader: ClusterDescription): number =>
    isExploring(size)
      ? sampleOf(leader).take(size).p99Ms(CAUTION)
      : (crashesIfAny(leader, size)?.summary.downtimeIntervals.p99.high ?? Infinity);
  return (
    mayBeFast(cluster, limitMs, explorerOf(size)) &&
    busyAndIdle(cluster).every((leader) => atMostMs(leader) <= limitMs)
  );
}

export function downtimeForGoal(cluster: ClusterDescription, size: SampleSize): GoalDowntime {
  if (!isExploring(size)) return goalDowntime(cluster, size);
  const { p99Ms, writesPerSecond } = busyAndIdle(cluster)
    .map((leader) => ({
      p99Ms: sampleOf(leader).take(size).p99Ms(),
      writesPerSecond: leader.clientLoadPerSecond,
    }))
    .reduce((slower, one) => (one.p99Ms > slower.p99Ms ? one : slower));
  return { p99Ms: p99Ms < Infinity ? p99Ms : null, writesPerSecond };
}
