import { percentTick, plural } from '../basics/format';
import { same } from '../basics/same';
import { isSameLoad, NO_LOAD } from '../cluster/load';
import { machineSettingsOf } from '../cluster/machineSettings';
import { hasNodeTimeouts, withNodeTimeouts } from '../cluster/nodeTimeouts';
import type { Remark } from '../cluster/remarks';
import { FIRST_SETTINGS, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';
import { longestDelayMs } from '../delays/delayTail';
import { ASSUMED_WRITE, withWrite } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { asExperimentFields, withJudged } from '../experiment/liveSettings';
import { defaultCapMs, withDefaultCap } from '../experiment/trialCap';
import { SYSTEMS } from '../systems';
import { usualSettings } from '../systems/measured';
import { FEWEST_NODES, MAX_LOSS, timeoutsOf, type AdviceEnvironment, type Timeouts } from './advice';
import { adviceEnvironmentOf } from './adviceEnvironment';
import { asSimulated, describeCluster } from './description';

/**
 * This file converts Live's cluster to an experiment and to the Advisor's inputs. Both take what they simulate from
 * its description, as Live's own predictions do, so that one cluster gets the same figures on every screen.
 */

/** Returns settings for the built-in nodes. Another system's timing does not carry over, only its nodes, network and machines. */
export function asBuiltIn({ system, ...settings }: WantedCluster): ClusterSettings {
  if (system === undefined) return settings;
  const { nodes, latency, places, loss } = settings;
  return {
    ...FIRST_SETTINGS,
    nodes,
    latency,
    ...(places && { places }),
    loss,
    ...machineSettingsOf(settings),
  };
}

function asPredicted(settings: ClusterSettings): ClusterSettings {
  const simulated = asSimulated(settings);
  return isSameLoad(settings, simulated) ? settings : simulated;
}

/** Says how a simulation's settings simplify the live cluster's load, in one sentence per difference. */
export function loadRemarks(
  settings: ClusterSettings,
  { checkQuorum, clientLoadPerSecond }: CommonSettings = asPredicted(settings),
): string[] {
  return [
    ...(clientLoadPerSecond === settings.clientLoadPerSecond
      ? []
      : [`Live’s load is simulated as ${clientLoadPerSecond} commands per second.`]),
    ...(checkQuorum === settings.checkQuorum
      ? []
      : ['Live’s lease reads count as CheckQuorum, which has the same effect after a crash.']),
  ];
}

/** Replaces Live's load with the one that a command has if none is stated, so that a failure brings its own client. Leases stay. */
function withoutOwnLoad(live: WantedCluster): WantedCluster {
  const clientLoadPerSecond = live.system === undefined ? 0 : usualSettings(live.system).clientLoadPerSecond;
  return { ...live, ...NO_LOAD, leaseReads: live.leaseReads, clientLoadPerSecond };
}

/** Gives an experiment the live cluster's settings, disk and stalls. The experiment's engine must suit the system. */
export function withLiveCluster(experiment: Experiment, live: WantedCluster): Experiment {
  const { system, ...settings } = experiment.failure === undefined ? live : withoutOwnLoad(live);
  const { engine, kind, conditions, environment, trialCapMs } = experiment;
  const isSimplified = engine === 'simulation' && experiment.failure === undefined;
  // The rate of commands is the subject of a workload, so it is not capped.
  const { clientLoadPerSecond } = settings;
  const rate = kind === 'workload' && clientLoadPerSecond > 0 ? { clientLoadPerSecond } : {};
  const described: Experiment = {
    ...experiment,
    system,
    ...asExperimentFields(isSimplified ? { ...asPredicted(settings), ...rate } : settings, conditions),
    environment: withJudged(environment, live),
  };
  const timed = withWrite(described, live.persist);
  return trialCapMs === defaultCapMs(experiment) ? withDefaultCap(timed) : timed;
}

/** Returns a note if the advice for the user's disk rests on a write rate that the user did not state. */
export function writeRateRemarks(live: ClusterSettings): Remark[] {
  const { checkQuorum, blockingWrites, heartbeatMs, persist, writesPerSecond, assumed } =
    describeCluster(live);
  const slowestMs = longestDelayMs(persist);
  // The advice allows for blocking writes until they are ruled out, which matters once a write outlasts a heartbeat.
  const mayBlock = blockingWrites !== false && slowestMs > heartbeatMs;
  const matters = mayBlock || ((checkQuorum || blockingWrites === true) && slowestMs > ASSUMED_WRITE.ms);
  if (!matters || !assumed.writesPerSecond) return [];
  return [
    {
      level: 'note',
      brief: `Assumes ${writesPerSecond} writes per second.`,
      text: `With ${checkQuorum && blockingWrites !== true ? 'CheckQuorum' : 'blocking writes'}, more writes to a slow disk need longer timeouts. The advice assumes ${writesPerSecond} per second: enter your write rate under More settings.`,
    },
  ];
}

export const NETWORK_PARTS = ['nodes', 'links', 'loss'] as const;
/** A part of a cluster that does not depend on the system. `links` are the latency and the sites. */
export type NetworkPart = (typeof NETWORK_PARTS)[number];
type Network = Pick<ClusterSettings, 'nodes' | 'latency' | 'places' | 'loss'>;

/** Returns the parts in which two clusters differ. */
export function differingParts(a: Network, b: Network): NetworkPart[] {
  const parts = ({ nodes, latency, places = null, loss }: Network) => ({
    nodes,
    links: [latency, places],
    loss,
  });
  return NETWORK_PARTS.filter((part) => !same(parts(a)[part], parts(b)[part]));
}

export interface AdvisedCluster {
  readonly environment: AdviceEnvironment;
  readonly current: Timeouts;
}

/** Returns the live cluster as the Advisor takes it. `networkRemarks` and `timingRemarks` name what differs. */
export function advisedCluster(live: WantedCluster): AdvisedCluster {
  const settings = withNodeTimeouts(asBuiltIn(live), []);
  const nodes = Math.max(FEWEST_NODES, settings.nodes);
  const cluster = describeCluster({ ...settings, nodes, loss: Math.min(MAX_LOSS, settings.loss) });
  return {
    environment: adviceEnvironmentOf(cluster),
    current: timeoutsOf(settings),
  };
}

/** Says in which of its nodes and network `advisedCluster` departs from the live cluster. */
export function networkRemarks({ nodes, loss }: WantedCluster): string[] {
  return [
    ...(nodes < FEWEST_NODES
      ? [`Live has ${plural(nodes, 'node')}, too few to survive a crash. The advice is for ${FEWEST_NODES}.`]
      : []),
    ...(loss > MAX_LOSS
      ? [
          `Live loses ${percentTick(loss)} of messages, which no timeout compensates for. The advice is for ${percentTick(MAX_LOSS)}.`,
        ]
      : []),
  ];
}

/** Says in which of its timing and load `advisedCluster` departs from the live cluster. */
export function timingRemarks(live: WantedCluster): string[] {
  if (live.system !== undefined)
    return [
      `Live runs ${SYSTEMS[live.system].name}, so only its nodes, network, disk and stalls are taken. The rest are the defaults of the built-in nodes.`,
    ];
  return [
    ...(hasNodeTimeouts(live) ? ['Live has ranges per node. The advice is for one range on all nodes.'] : []),
    ...loadRemarks(live),
  ];
}
