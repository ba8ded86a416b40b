import { cached } from '../basics/cache';
import type { ClusterSettings, CommonSettings } from '../cluster/settings';
import type { MeasuredSystem, WantedCluster } from '../cluster/wantedCluster';
import { DEFAULT_CONDITIONS } from '../experiment/conditions';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { asExperimentFields, settingsOf } from '../experiment/liveSettings';
import { ownAmong, type OwnConditions } from '../experiment/ownConditions';
import { timeoutsOf, withTimeouts } from '../predict/advice';
import { nonDefaults } from '../settings/describe';
import { canonical, same } from '../basics/same';
import { withFlushes } from '../experiment/chargedWrites';

/** The settings, system and faults of a live cluster, by which measurements are matched to it. */
export interface Setup {
  readonly settings: ClusterSettings;
  /** The Raft system that the cluster runs, or undefined for the built-in nodes. */
  readonly system: MeasuredSystem | undefined;
  readonly own: OwnConditions;
}

export const NO_FAULTS = ownAmong(DEFAULT_CONDITIONS);
const DEFAULT_EXPERIMENT = experimentSchema.parse({});

export function setupOf(experiment: Experiment): Setup {
  const { system, conditions } = experiment;
  return { settings: settingsOf(withFlushes(experiment)), system, own: ownAmong(conditions) };
}

/** Returns the live cluster that an experiment measures, without its faults. */
export function clusterOf(experiment: Experiment): WantedCluster {
  const { settings, system } = setupOf(experiment);
  return { ...settings, system };
}

export function experimentOf({ settings, system, own }: Setup): Experiment {
  return { ...DEFAULT_EXPERIMENT, system, ...asExperimentFields(settings, own) };
}

/** Describes the non-default environment and conditions that a `Setup` cannot express, such as a fault schedule. */
export function beyondSetup(experiment: Experiment): string[] {
  const conditions = { ...experiment.conditions, ...NO_FAULTS, nodeTimeouts: [] };
  return nonDefaults({ ...withFlushes(experiment), conditions });
}

const keys = new WeakMap<Setup, string>();

/** Returns a canonical key for a setup that ignores list order and how "off" is written (omitted, null, 0, false). */
export function setupKey(setup: Setup): string {
  return cached(keys, setup, () => {
    const active = Object.entries(setup.settings).filter(([, value]) => Boolean(value) && value !== 'even');
    return canonical([setup.system, Object.fromEntries(active), faultsKey(setup.own)]);
  });
}

export function faultsKey({ slowDisks, links, down }: OwnConditions): string {
  return [slowDisks, links, down].map((list) => list.map(canonical).sort().join()).join('|');
}

export function sameSetup(a: Setup, b: Setup): boolean {
  return setupKey(a) === setupKey(b);
}

export function hasFaults({ own }: Setup): boolean {
  return faultsKey(own) !== faultsKey(NO_FAULTS);
}

export function sameTimeouts(a: CommonSettings, b: CommonSettings): boolean {
  return same(timeoutsOf(a), timeoutsOf(b));
}

/** Whether two setups are equal except for the election timeout range and the heartbeat interval. */
export function sameButTimeouts(a: Setup, b: Setup): boolean {
  return sameSetup({ ...a, settings: withTimeouts(a.settings, timeoutsOf(b.settings)) }, b);
}

/** Returns a key that is equal for setups that differ only in their timeouts, heartbeat and faults. */
export function clusterKey({ settings, system }: Setup): string {
  return setupKey({
    settings: withTimeouts(settings, timeoutsOf(DEFAULT_EXPERIMENT.cluster)),
    system,
    own: NO_FAULTS,
  });
}
