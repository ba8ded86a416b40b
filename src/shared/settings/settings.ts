import { CLUSTER_SETTINGS } from './clusterSettings';
import { ENVIRONMENT_SETTINGS } from './environmentSettings';
import type { Setting, SettingId } from './setting';
import { TRIAL_SETTINGS } from './trialSettings';

export { SETTING_IDS, type SettingId } from './setting';

/**
 * The settings of an experiment: what each is called, takes and means. Forms, flags, sweeps, CSV columns and reports
 * read this table. A new setting needs its definition in one of the three files, and its id in SETTING_IDS.
 */
export const SETTINGS: Readonly<Record<SettingId, Setting>> = {
  ...CLUSTER_SETTINGS,
  ...TRIAL_SETTINGS,
  ...ENVIRONMENT_SETTINGS,
};

/** `electionTimeout` → `election-timeout`: as the terminal has it. */
export function flagOf(id: SettingId): string {
  return id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
