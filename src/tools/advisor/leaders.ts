import type { NodeId } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import { medianOf } from '../../shared/delays/delayTail';
import { majorityLink, runningNodes, siteOf, type LinkedServers } from '../../shared/delays/places';
import { siteLosses } from '../../shared/delays/siteLoss';
import { experimentSchema } from '../../shared/experiment/experiment';
import type { FailoverFigures, LeaderOutlook } from '../../shared/predict/advice';
import type { AdviceRequest } from '../../shared/predict/adviceRequest';
import { timeoutsOf } from '../../shared/predict/timeouts';
import { describeAdvised } from '../../shared/predict/adviceEnvironment';
import { withoutLoad, type ClusterDescription } from '../../shared/predict/description';
import { crashExperiment } from '../../lab/predict/failovers/crashExperiment';
import { shownFigures } from '../../lab/predict/shownFigures';
import { simulateTrials } from '../../lab/simulation/simulateTrials';
import { summarise } from '../../lab/trial/summary';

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
 * @param afterCrashOf predicts a failover by a system's own election rules; defaults to those of the built-in nodes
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
  const size = { elections: CRASHES_A_SITE, seed };
  const failoverOf = afterCrashOf ?? ((crash: Crash) => shownFigures({ ...cluster, ...crash }, size));
  // Another system's commits are simulated on the built-in nodes, but its quorum check differs from theirs.
  const commitsAt = (
    leader: NodeId,
    down: readonly NodeId[] = [],
  ): Pick<LeaderOutlook, 'commitMs' | 'stepsDown'> =>
    checkQuorum &&
    afterCrashOf === undefined &&
    majorityMs(environment, leader, down) + medianOf(environment.persist) >= timing.electionTimeoutMinMs
      ? { commitMs: null, stepsDown: true }
      : { commitMs: commitMsOf({ ...cluster, leader, down: [...down] }, seed) };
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

function commitMsOf(cluster: ClusterDescription, seed: number): number | null {
  const { clientLoadPerSecond, observeMs } = WRITES;
  const crashes = crashExperiment(cluster, { trials: 1, seed });
  const experiment = experimentSchema.parse({
    ...crashes,
    kind: 'workload',
    cluster: { ...crashes.cluster, clientLoadPerSecond },
    observeMs,
  });
  const trials = Array.from(simulateTrials({ experiment }), ({ trial }) => trial);
  return summarise(trials, null).clients?.commitP50Ms ?? null;
}

function compared(a: number | null, b: number | null): number {
  return a === b ? 0 : a === null ? 1 : b === null ? -1 : a - b;
}
