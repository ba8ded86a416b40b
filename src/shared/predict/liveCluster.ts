import { isSameLoad, NO_LOAD } from '../cluster/load';
import { machineSettingsOf } from '../cluster/machineSettings';
import type { Remark } from '../cluster/remarks';
import { FIRST_SETTINGS, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';
import { longestDelayMs } from '../delays/delayTail';
import { ASSUMED_WRITE, withWrite } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { asExperimentFields, withJudged } from '../experiment/liveSettings';
import { defaultCapMs, withDefaultCap } from '../experiment/trialCap';
import { usualSettings } from '../systems/measured';
import { asSimulated, describeCluster } from './description';

/**
 * This file converts Live's cluster to an experiment, which takes what it simulates from the cluster's description. So
 * do Live's own predictions, so that one cluster gets the same figures on every screen.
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
  { checkQuorum, clientLoadPerSecond }: CommonSettings,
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
