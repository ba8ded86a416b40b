import { same } from '../basics/same';
import { ASSUMED_STALLS, machineSettingsOf, type MachineSettings } from '../cluster/machineSettings';
import { shortestRange, withNodeTimeouts } from '../cluster/nodeTimeouts';
import { usualHeartbeatMs, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import { activeTraits, withTraits, type Traits } from '../cluster/traits';
import { durabilityOf, statedWrite, statesZero, withWrite } from './chargedWrites';
import { DEFAULT_CONDITIONS, type Conditions } from './conditions';
import { IDEAL, type StatedEnvironment } from './environment';
import { experimentSchema, type Experiment } from './experiment';

/**
 * This file converts between a cluster's settings and an experiment. An experiment stores ranges per node as a condition
 * and the write time, the stalls and the write rate in its environment.
 */

/** Returns the settings with which an experiment's cluster starts. Its trials apply the write time. */
export function settingsOf(
  experiment: Pick<Experiment, 'cluster' | 'conditions' | 'flush'>,
): ClusterSettings {
  const common: CommonSettings = { ...experiment.cluster, durability: durabilityOf(experiment) };
  return withNodeTimeouts<ClusterSettings>(common, experiment.conditions.nodeTimeouts);
}

/** Returns the cluster that the user stated for an experiment, whatever the method made of it. */
export function statementOf(experiment: Experiment): ClusterSettings {
  const { stall, stallsPerDay, writesPerSecond } = experiment.environment;
  const stalls = {
    perDay: stallsPerDay ?? ASSUMED_STALLS.perDay,
    duration: stall ?? ASSUMED_STALLS.duration,
  };
  const machine = machineSettingsOf({
    persist: statedWrite(experiment),
    stalls: (stall ?? stallsPerDay) === undefined ? null : stalls,
    writesPerSecond,
  });
  return { ...settingsOf(experiment), durability: experiment.cluster.durability, ...machine };
}

/** Gives an environment the stalls and the write rate of `machine` in place of its own. */
export function withJudged(environment: StatedEnvironment, machine: MachineSettings): StatedEnvironment {
  const { stall: _stall, stallsPerDay: _perDay, writesPerSecond: _rate, ...applied } = environment;
  const { stalls, writesPerSecond = null } = machine;
  return {
    ...applied,
    ...(stalls && { stall: stalls.duration, stallsPerDay: stalls.perDay }),
    ...(writesPerSecond !== null && { writesPerSecond }),
  };
}

/**
 * Gives a result's experiment those parts of `settings` with which its trials would have run the same. That holds for
 * any stalls and write rate, for a trait that is off or unstated, and for some disks: an assumed write time of 1 ms runs
 * like a stated one.
 */
export function restated(
  experiment: Experiment,
  settings: Pick<ClusterSettings, 'durability'> & MachineSettings & Traits,
): Experiment {
  const runsAlike = same(activeTraits(experiment.cluster), activeTraits(settings));
  const judged = {
    ...experiment,
    cluster: runsAlike ? withTraits(experiment.cluster, settings) : experiment.cluster,
    environment: withJudged(experiment.environment, settings),
  };
  const cluster = { ...judged.cluster, durability: settings.durability };
  const withDisk = withWrite({ ...judged, cluster }, settings.persist);
  const diskOf = (one: Experiment) => [durabilityOf(one), one.environment.persist];
  return same(diskOf(withDisk), diskOf(experiment)) ? withDisk : judged;
}

/** Returns the fields of an experiment that has these settings, and otherwise these conditions. */
export function asExperimentFields(
  settings: ClusterSettings,
  conditions: Partial<Conditions> = {},
): Pick<Experiment, 'cluster' | 'environment' | 'conditions' | 'assumesWrite'> {
  const { nodeTimeouts, persist, stalls: _stalls, writesPerSecond: _rate, ...cluster } = settings;
  return {
    cluster: withTraits(cluster, cluster),
    environment: withJudged({ ...IDEAL, ...(persist && { persist }) }, settings),
    conditions: { ...DEFAULT_CONDITIONS, ...conditions, nodeTimeouts: nodeTimeouts ?? [] },
    ...statesZero(persist),
  };
}

const SIMULATED = experimentSchema.parse({ engine: 'simulation' });

/** Returns the simulation of built-in nodes with these settings, with the stated or the assumed write time. */
export function simulationOf(settings: ClusterSettings, conditions: Partial<Conditions> = {}): Experiment {
  return withWrite({ ...SIMULATED, ...asExperimentFields(settings, conditions) }, settings.persist);
}

/** Returns the heartbeat interval of built-in nodes if none is stated: half of the lowest minimum of any node, ms. */
export function defaultHeartbeatMs(experiment: Experiment): number {
  return usualHeartbeatMs(shortestRange(settingsOf(experiment)).minMs);
}

/** Gives built-in nodes the default heartbeat interval. Another system keeps its own. */
export function withDefaultHeartbeat(experiment: Experiment): Experiment {
  if (experiment.system !== undefined) return experiment;
  return { ...experiment, cluster: { ...experiment.cluster, heartbeatMs: defaultHeartbeatMs(experiment) } };
}
