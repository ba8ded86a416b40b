import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { splitProbability } from '../../shared/cluster/splitProbability';
import { medianOf } from '../../shared/delays/delayTail';
import { typicalLink } from '../../shared/delays/places';
import {
  withTimeouts,
  type AdvicePoint,
  type BadDay,
  type FailoverFigures,
} from '../../shared/predict/advice';
import type { ClusterDescription } from '../../shared/predict/description';
import { likelySplitShare } from '../../shared/predict/predictedRate';
import { onBadDay } from '../../shared/results/rangeRule';
import { stabilityRules } from './electionRules';
import { crashesIfAny, USUAL_SAMPLE } from './failovers/predictedCrashes';
import type { SampleSize } from './failovers/sampleSize';
import { SpuriousModel } from './spurious/spuriousModel';

/** Returns the split votes and downtime that are shown for a cluster. */
export function shownFigures(cluster: ClusterDescription, size = USUAL_SAMPLE): FailoverFigures {
  const { nodes, down } = cluster;
  const summary = crashesIfAny(cluster, size)?.summary;
  const formula = splitProbability({
    servers: nodes,
    alive: nodes - 1 - down.length,
    latencyMs: medianOf(typicalLink(cluster)),
    widthMs: cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs,
  });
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
  return { ...point, outlook: { ...point.outlook, ...shownFigures(withTimeouts(cluster, point), size) } };
}

/** The most crashes of a bad day. Each costs more than one of a usual day, and more of them split. */
const BAD_DAY_CRASHES = 6000;

/** Predicts a cluster with jitter, and slower messages and writes. */
export function badDayOf(cluster: ClusterDescription, size = USUAL_SAMPLE): BadDay {
  const slower = onBadDay(cluster);
  return {
    writeMs: medianOf(slower.persist),
    ...shownFigures(slower, { ...size, elections: Math.min(size.elections, BAD_DAY_CRASHES) }),
    spuriousPerDay: new SpuriousModel(slower).rate(stabilityRules(slower)).perDay,
  };
}
