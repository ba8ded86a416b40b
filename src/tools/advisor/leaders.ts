import type { NodeId } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import { medianOf } from '../../shared/delays/delayTail';
import { majorityLink, runningNodes, siteOf, type LinkedServers } from '../../shared/delays/places';
import { siteLosses } from '../../shared/delays/siteLoss';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import {
  timeoutsOf,
  type AdviceRequest,
  type FailoverFigures,
  type LeaderOutlook,
} from '../../shared/predict/advice';
import { describeAdvised } from '../../shared/predict/adviceEnvironment';
import { withoutLoad, type ClusterDescription } from '../../shared/predict/description';
import { crashExperiment } from '../../lab/predict/failovers/crashExperiment';
import { simulateTrials } from '../../lab/simulation/simulateTrials';
import { SummaryBuilder } from '../../lab/trial/summary';
import type { RunSummary } from '../../shared/results/runStatistics';

/** Workload for measuring commit latency, kept light so that writes rarely queue behind each other. */
const WRITES = { clientLoadPerSecond: 5, observeMs: 60_000 };
/** Sites are ranked by downtime if their commit latency is within this factor (or `AS_QUICK_MS`) of the best. */
const AS_QUICK = 1.1;
const AS_QUICK_MS = 1;

const CRASHES_A_SITE = 2000;

export type Crash = Partial<Pick<ClusterDescription, 'leader' | 'down'>>;

/**
 * Predicts commit latency and failover downtime with the leader at each site, best first, and what the loss of that
 * site does. Empty without sites.
 *
 * @param afterCrashOf predicts a failover by a system's own election rules; defaults to the built-in Raft core
 */
export function leadersAdvice(
  { environment, seed }: AdviceRequest,
  timing: Timing,
  afterCrashOf?: (crash: Crash) => FailoverFigures,
): readonly LeaderOutlook[] {
  const { places, checkQuorum } = environment;
  if (!places) return [];
  // With clients, a leader must last until its crash, which one far from its majority may not.
  const cluster = withoutLoad(describeAdvised({ environment, current: timeoutsOf(timing) }));
  const experimentOf = (crash: Crash): Experiment =>
    crashExperiment({ ...cluster, ...crash }, { trials: CRASHES_A_SITE, seed });
  const failoverOf = afterCrashOf ?? ((crash: Crash) => afterCrash(experimentOf(crash)));
  // Another system's commits are simulated on the built-in nodes, but its quorum check differs from theirs.
  const commitsAt = (
    leader: NodeId,
    down: readonly NodeId[] = [],
  ): Pick<LeaderOutlook, 'commitMs' | 'stepsDown'> =>
    checkQuorum &&
    afterCrashOf === undefined &&
    majorityMs(environment, leader, down) + medianOf(environment.persist) >= timing.electionTimeoutMinMs
      ? { commitMs: null, stepsDown: true }
      : { commitMs: commitMsOf(experimentOf({ leader, down: [...down] })) };
  const outlooks = siteLosses(environment).map(({ site, nodes, spareNodes }): LeaderOutlook => {
    const [leader = 1, ...others] = nodes;
    const failover = failoverOf({ leader });
    const outlook = { site, nodes, ...commitsAt(leader), ...failover };
    if (spareNodes < 0) return { ...outlook, ifLost: null };
    const successor = closestToMajority(environment, nodes);
    const ifLost = {
      ...(others.length === 0 ? failover : failoverOf({ leader, down: others })),
      spareNodes,
      bestSite: siteOf(places, successor),
      ...commitsAt(successor, nodes),
    };
    return { ...outlook, ifLost };
  });
  const quickestMs = Math.min(...outlooks.map(({ commitMs }) => commitMs ?? Infinity));
  const isQuick = ({ commitMs }: LeaderOutlook): boolean =>
    (commitMs ?? Infinity) <= Math.max(AS_QUICK * quickestMs, quickestMs + AS_QUICK_MS);
  return outlooks.toSorted(
    (a, b) =>
      Number(isQuick(b)) - Number(isQuick(a)) ||
      (isQuick(a) ? compared(a.p99DowntimeMs, b.p99DowntimeMs) : compared(a.commitMs, b.commitMs)),
  );
}

/** Returns the median round trip from a node to its nearest majority, which must exist without `down`. */
function majorityMs(servers: LinkedServers, node: NodeId, down: readonly NodeId[]): number {
  return 2 * medianOf(majorityLink(servers, node, runningNodes({ nodes: servers.nodes, down }, 0)));
}

function closestToMajority(servers: LinkedServers, down: readonly NodeId[]): NodeId {
  return runningNodes({ nodes: servers.nodes, down }, 0).reduce((best, node) =>
    majorityMs(servers, node, down) < majorityMs(servers, best, down) ? node : best,
  );
}

function afterCrash(crashes: Experiment): FailoverFigures {
  const { downtimeMs, splitVoteRate } = summaryOf(crashes);
  return {
    p50DowntimeMs: downtimeMs.p50,
    p99DowntimeMs: downtimeMs.p99,
    splitVotes: splitVoteRate.value ?? 0,
  };
}

function commitMsOf(crashes: Experiment): number | null {
  const { clientLoadPerSecond, observeMs } = WRITES;
  const writes = experimentSchema.parse({
    ...crashes,
    kind: 'workload',
    cluster: { ...crashes.cluster, clientLoadPerSecond },
    observeMs,
    trials: 1,
  });
  return summaryOf(writes).clients?.commitP50Ms ?? null;
}

function summaryOf(experiment: Experiment): RunSummary {
  const builder = new SummaryBuilder();
  for (const { trial } of simulateTrials({ experiment })) builder.add(trial);
  return builder.summary(null);
}

function compared(a: number | null, b: number | null): number {
  return a === b ? 0 : a === null ? 1 : b === null ? -1 : a - b;
}
