import { CLUSTER_SETTINGS } from './clusterSettings';
import { ENVIRONMENT_SETTINGS } from './environmentSettings';
import type { Setting, SettingId } from './setting';
import { TRIAL_SETTINGS } from './trialSettings';

export { SETTING_IDS, type SettingId } from './setting';

/**
 * The label, syntax and meaning of each experiment setting. Forms, flags, sweeps, CSV columns and reports read this
 * table. To add a setting, define it in one of the three tables merged here and add its id to SETTING_IDS.
 */
export const SETTINGS: Readonly<Record<SettingId, Setting>> = {
  ...CLUSTER_SETTINGS,
  ...TRIAL_SETTINGS,
  ...ENVIRONMENT_SETTINGS,
};

/** Converts a setting id to its flag name: `electionTimeout` → `election-timeout`. */
export function flagOf(id: SettingId): string {
  return id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
