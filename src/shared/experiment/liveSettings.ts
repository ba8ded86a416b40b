import { withNodeTimeouts } from '../cluster/nodeTimeouts';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import { DEFAULT_CONDITIONS, type Conditions } from './conditions';
import type { Experiment } from './experiment';

/** This file moves ranges per node between a cluster's settings and an experiment, which stores them as a condition. */

export function settingsOf({
  cluster,
  conditions,
}: Pick<Experiment, 'cluster' | 'conditions'>): ClusterSettings {
  const common: CommonSettings = cluster;
  return withNodeTimeouts<ClusterSettings>(common, conditions.nodeTimeouts);
}

/** Returns the fields of an experiment that has these settings, and otherwise these conditions. */
export function asExperimentFields(
  { nodeTimeouts, ...cluster }: ClusterSettings,
  conditions: Partial<Conditions> = {},
): Pick<Experiment, 'cluster' | 'conditions'> {
  return { cluster, conditions: { ...DEFAULT_CONDITIONS, ...conditions, nodeTimeouts: nodeTimeouts ?? [] } };
}
