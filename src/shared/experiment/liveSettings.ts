import { same } from '../basics/same';
import { machineSettingsOf } from '../cluster/machineSettings';
import { withNodeTimeouts } from '../cluster/nodeTimeouts';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import { durabilityOf, statedWrite, withWrite } from './chargedWrites';
import { DEFAULT_CONDITIONS, type Conditions } from './conditions';
import { IDEAL } from './environment';
import type { Experiment } from './experiment';

/**
 * This file converts between a cluster's settings and an experiment. An experiment stores ranges per node as a condition
 * and the write time in its environment.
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
  const { durability } = experiment.cluster;
  return {
    ...settingsOf(experiment),
    durability,
    ...machineSettingsOf({ persist: statedWrite(experiment) }),
  };
}

/**
 * Gives a result's experiment the disk of `settings` if its trials would have run the same with that disk, as they do
 * with an assumed and a stated write time of 1 ms.
 */
export function restated(experiment: Experiment, settings: ClusterSettings): Experiment {
  const cluster = { ...experiment.cluster, durability: settings.durability };
  const withDisk = withWrite({ ...experiment, cluster }, settings.persist);
  const diskOf = (one: Experiment) => [durabilityOf(one), one.environment.persist];
  return same(diskOf(withDisk), diskOf(experiment)) ? withDisk : experiment;
}

/** Returns the fields of an experiment that has these settings, and otherwise these conditions. */
export function asExperimentFields(
  settings: ClusterSettings,
  conditions: Partial<Conditions> = {},
): Pick<Experiment, 'cluster' | 'environment' | 'conditions'> {
  const { nodeTimeouts, persist, stalls: _stalls, writesPerSecond: _rate, ...cluster } = settings;
  return {
    cluster,
    environment: { ...IDEAL, ...(persist && { persist }) },
    conditions: { ...DEFAULT_CONDITIONS, ...conditions, nodeTimeouts: nodeTimeouts ?? [] },
  };
}
