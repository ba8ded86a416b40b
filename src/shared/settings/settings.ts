import type { Experiment } from '../experiment/experiment';
import { CLUSTER_SETTINGS } from './clusterSettings';
import { ENVIRONMENT_SETTINGS } from './environmentSettings';
import type { Setting, SettingId } from './setting';
import { TRIAL_SETTINGS } from './trialSettings';

export { SETTING_IDS, type SettingId } from './setting';

/**
 * The label, syntax and meaning of each experiment setting. Forms, flags, sweeps, CSV columns and reports read this
 * table. A new setting needs a definition in one of the three tables merged here, and its id in SETTING_IDS.
 * docs/architecture.md lists the rest: its schema, its form field, and what a running cluster needs.
 */
export const SETTINGS: Readonly<Record<SettingId, Setting>> = {
  ...CLUSTER_SETTINGS,
  ...TRIAL_SETTINGS,
  ...ENVIRONMENT_SETTINGS,
};

/** The two options of Raft's elections, each of which is on or off. */
export const SWITCHES = ['preVote', 'checkQuorum'] as const satisfies readonly SettingId[];

/** The settings by which a result's timeouts are judged, and which change none of its trials. */
export const JUDGED_IDS = ['writeRate', 'stall', 'stallsPerDay'] as const satisfies readonly SettingId[];
export const JUDGED_PATHS = JUDGED_IDS.map((id) => SETTINGS[id].path);

/** Whether an experiment has other stalls or another write rate than the assumed ones. */
export function isJudged(experiment: Experiment): boolean {
  return JUDGED_IDS.some((id) => !SETTINGS[id].isDefault(experiment));
}

/** Converts a setting id to its flag name: `electionTimeout` → `election-timeout`. */
export function flagOf(id: SettingId): string {
  return id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
