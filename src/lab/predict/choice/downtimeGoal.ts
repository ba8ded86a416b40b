import { ascending, quantileInterval } from '../../../shared/basics/quantile';
import { busyAndIdle, type ClusterDescription } from '../../../shared/predict/description';
import { sampleOf } from '../clusterModel';
import { needsCore } from '../failovers/coreCrashes';
import { BEYOND_CHANCE, explorerOf, ROUGH, stagesUpTo, type SampleSize } from '../failovers/sampleSize';
import { CAUTION, RULED_OUT } from './widths';

/** This file decides whether a cluster's own timeouts meet a downtime goal, with a busy and with an idle leader. */

/**
 * The factor by which the Raft core's p99 may exceed the model's where they depart: under load with much loss or jitter,
 * followers repair their logs, which the model leaves out.
 */
const LOG_REPAIR = 1.05;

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

/** Returns the p99 downtime that a leader stays within, on the full sample with its whole confidence interval. */
function atMostMs(leader: ClusterDescription, size: SampleSize): number {
  const crashes = sampleOf(leader).take(size);
  const { high } = quantileInterval(ascending(crashes.endedMs), 0.99, crashes.capped);
  const p99Ms = size === explorerOf(size) ? crashes.p99Ms(CAUTION) : (high ?? Infinity);
  return needsCore(leader) ? LOG_REPAIR * p99Ms : p99Ms;
}

export function isFast(cluster: ClusterDescription, limitMs: number, size: SampleSize): boolean {
  return (
    mayBeFast(cluster, limitMs, explorerOf(size)) &&
    busyAndIdle(cluster).every((leader) => atMostMs(leader, size) <= limitMs)
  );
}

/** Returns the shortest goal of two digits for which the cluster is fast, ms. Undefined if it is for none. */
export function reachableGoalMs(cluster: ClusterDescription, size: SampleSize): number | undefined {
  const ms = Math.max(...busyAndIdle(cluster).map((leader) => atMostMs(leader, size)));
  const stepMs = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1);
  return ms < Infinity ? stepMs * Math.ceil(ms / stepMs) : undefined;
}
