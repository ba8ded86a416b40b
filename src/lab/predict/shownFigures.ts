import { cached, LruCache } from '../../shared/basics/cache';
import { LabError } from '../../shared/basics/errors';
import { canonical } from '../../shared/basics/same';
import { mostPerSecond } from '../../shared/cluster/load';
import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { splitFormula } from '../../shared/cluster/splitProbability';
import { medianOf } from '../../shared/delays/delayTail';
import type { AdvicePoint, BadDay, FailoverFigures, GoalDowntime } from '../../shared/predict/advice';
import { ASSUMED_WRITES_PER_SECOND } from '../../shared/predict/adviceRequest';
import { withTimeouts } from '../../shared/predict/timeouts';
import { busyAndIdle, withoutLoad, type ClusterDescription } from '../../shared/predict/description';
import { likelySplitShare } from '../../shared/predict/predictedRate';
import type { SimulatedCrashes } from '../../shared/predict/prediction';
import { isNarrow, onBadDay } from '../../shared/results/rangeRule';
import { modelOf, sampleOf } from './clusterModel';
import { stabilityRules } from './electionRules';
import { coreCrashes, needsCore } from './failovers/coreCrashes';
import { crashExperiment } from './failovers/crashExperiment';
import type { Crashes } from './failovers/crashes';
import { BAD_DAY_SAMPLE, USUAL_SAMPLE, type SampleSize } from './failovers/sampleSize';

/** This file is the only source of the predicted figures that are shown for a setting of the built-in nodes. */

/** The Raft core's results, which cannot grow. A failure is kept too, because it costs as much. */
const ofCore = new LruCache<SimulatedCrashes | LabError>(8);

/**
 * Simulates leader crashes with the failover model, or on the Raft core where the two would differ.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash
 */
export function predictedCrashes(cluster: ClusterDescription, size = USUAL_SAMPLE): SimulatedCrashes {
  const crashes = crashesOrFailure(cluster, size);
  if (crashes instanceof LabError) throw crashes;
  return crashes;
}

/** Like `predictedCrashes`, but returns null if no leader lasts until its crash. */
export function crashesIfAny(cluster: ClusterDescription, size = USUAL_SAMPLE): SimulatedCrashes | null {
  const crashes = crashesOrFailure(cluster, size);
  return crashes instanceof LabError ? null : crashes;
}

function crashesOrFailure(cluster: ClusterDescription, size: SampleSize): SimulatedCrashes | LabError {
  if (!needsCore(cluster)) return sampleOf(cluster, size.seed).take(size).simulated();
  const experiment = crashExperiment(cluster, { trials: size.elections, seed: size.seed });
  return cached(ofCore, `${size.budgetEvents} ${canonical(experiment)}`, () => {
    try {
      return coreCrashes(experiment, size, size.budgetEvents !== Infinity);
    } catch (error) {
      if (error instanceof LabError) return error;
      throw error;
    }
  });
}

/** Returns the split votes and downtime that are shown for a cluster. */
export function shownFigures(cluster: ClusterDescription, size = USUAL_SAMPLE): FailoverFigures {
  const summary = crashesIfAny(cluster, size)?.summary;
  const formula = splitFormula(cluster);
  // Votes that are still in flight when the simulation gives up do not count as split there.
  const simulated = formula === 1 && summary?.capped === summary?.trials ? undefined : summary?.splitVoteRate;
  return {
    p50DowntimeMs: summary?.downtimeMs.p50 ?? null,
    p99DowntimeMs: summary?.downtimeMs.p99 ?? null,
    splitVotes: likelySplitShare(simulated, hasNodeTimeouts(cluster) ? null : formula) ?? 1,
    ...(summary && { crashes: summary.trials }),
  };
}

export function withShownFigures(
  point: AdvicePoint,
  cluster: ClusterDescription,
  size: SampleSize,
): AdvicePoint {
  const timed = withTimeouts(cluster, point);
  const forGoal = point.outlook.forGoal && goalDowntime(timed, size);
  return {
    ...point,
    outlook: { ...point.outlook, ...shownFigures(timed, size), ...(forGoal && { forGoal }) },
  };
}

/**
 * Returns the crashes of the one of `busyAndIdle` with the longer p99 downtime. They are always the failover model's,
 * because the few crashes that the Raft core can afford under load say less about a p99.
 */
export function slowerLeader(
  cluster: ClusterDescription,
  size: SampleSize,
): { readonly crashes: Crashes; readonly writesPerSecond: number } {
  return busyAndIdle(cluster)
    .map((leader) => ({
      crashes: sampleOf(leader, size.seed).take(size),
      writesPerSecond: leader.clientLoadPerSecond,
    }))
    .reduce((slower, one) => (one.crashes.p99Ms() > slower.crashes.p99Ms() ? one : slower));
}

export function goalDowntime(cluster: ClusterDescription, size: SampleSize): GoalDowntime {
  const { crashes, writesPerSecond } = slowerLeader(cluster, size);
  return { p99Ms: crashes.p99Ms() < Infinity ? crashes.p99Ms() : null, writesPerSecond };
}

/** A narrow range's bad day takes part in its choice, which a load as light as Live's default would change only by chance. */
export function shownBadDay(cluster: ClusterDescription): ClusterDescription {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = cluster;
  const isLight = mostPerSecond(cluster) < ASSUMED_WRITES_PER_SECOND;
  return onBadDay(isLight && isNarrow(minMs, maxMs - minMs) ? withoutLoad(cluster) : cluster);
}

/** Predicts a cluster with jitter, and slower messages and writes. */
export function badDayOf(cluster: ClusterDescription, size = USUAL_SAMPLE): BadDay {
  const slower = shownBadDay(cluster);
  return {
    writeMs: medianOf(slower.persist),
    ...shownFigures(slower, { ...size, elections: Math.min(size.elections, BAD_DAY_SAMPLE.elections) }),
    spuriousPerDay: modelOf(slower).spurious().rate(stabilityRules(slower)).perDay,
  };
}
