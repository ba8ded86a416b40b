import { withNodeTimeouts } from '../cluster/nodeTimeouts';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import { DEFAULT_CONDITIONS, type Conditions } from './conditions';
import { IDEAL } from './environment';
import type { Experiment } from './experiment';

/**
 * This file converts between a cluster's settings and an experiment. An experiment stores ranges per node as a condition
 * and the write time in its environment, and has no stalls or write rate.
 */

/** Returns the settings with which an experiment's cluster starts. Its trials apply the write time. */
export function settingsOf({
  cluster,
  conditions,
}: Pick<Experiment, 'cluster' | 'conditions'>): ClusterSettings {
  const common: CommonSettings = cluster;
  return withNodeTimeouts<ClusterSettings>(common, conditions.nodeTimeouts);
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
