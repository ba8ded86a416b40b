import { TRAIT_KEYS } from '../../shared/cluster/traits';
import type { Experiment } from '../../shared/experiment/experiment';
import { downInWords } from '../../shared/experiment/faultWords';
import { FAULT_PATHS, inOneField } from '../../shared/settings/columns';
import { isAtAny } from '../../shared/settings/describe';
import type { Setting } from '../../shared/settings/setting';
import { SETTING_IDS, SETTINGS } from '../../shared/settings/settings';
import { COMPACT_COLUMNS } from './compactColumns';
import type { SettingFields } from './rowsOfRun';
import {
  DEFAULT_CONDITIONS_LABEL,
  OTHER_SETTINGS_COLUMN,
  SUMMARISED_SETTINGS,
  UNKNOWN_LABEL,
} from './settingColumns';

/** The settings of the environment and the conditions, which have the last columns of trials.csv. */
const APPENDED = SETTING_IDS.map((id) => SETTINGS[id]).filter(({ path }) =>
  isAtAny(path, SUMMARISED_SETTINGS),
);
const NOT_IN_COMPACT = APPENDED.filter(
  ({ column, path }) => !COMPACT_COLUMNS.includes(column?.name ?? '') && !FAULT_PATHS.includes(path),
);

/**
 * Gives an experiment the traits, environment and conditions in the columns of a CSV that lacks its `experiment` field.
 * Measured delays and faults have only a label there, and stay unknown. So does the stretch of a fast run. With
 * `other_settings`, only what has a column can be unknown.
 */
export function withAppendedSettings(
  base: Experiment,
  fields: SettingFields,
): { readonly experiment: Experiment; readonly unknownSettings: readonly string[] } {
  const textOf = (name = ''): string | undefined => fields.get(name)?.text;
  const hasOthers = fields.has(OTHER_SETTINGS_COLUMN);
  const unknownSettings = base.fast === true && !hasOthers ? ['stretch'] : [];
  let experiment = base;
  const read = ({ column, path, accepts, apply }: Setting): void => {
    const text = textOf(column?.name)?.replaceAll(' ', '+');
    if (text === undefined) return;
    if (accepts(text)) experiment = apply(text, experiment);
    else unknownSettings.push(path);
  };
  for (const id of TRAIT_KEYS) read(SETTINGS[id]);
  const conditions = textOf('conditions');
  if (conditions === DEFAULT_CONDITIONS_LABEL) return { experiment, unknownSettings };
  // Every row has a write time, unless that is unknown or the file has none of these columns.
  if (textOf(SETTINGS.persist.column?.name) === undefined) {
    if (!hasOthers) return { experiment, unknownSettings: [...SUMMARISED_SETTINGS, ...unknownSettings] };
    unknownSettings.push(SETTINGS.persist.path);
  }
  for (const setting of APPENDED) read(setting);
  if (hasOthers) return { experiment, unknownSettings };
  // Only the compact CSV has a write time and no `conditions`.
  const doubtful = conditions === UNKNOWN_LABEL ? APPENDED : conditions === undefined ? NOT_IN_COMPACT : [];
  for (const { column, path, belongsTo } of doubtful)
    if (textOf(column?.name) === undefined && belongsTo(experiment)) unknownSettings.push(path);
  const { down } = experiment.conditions;
  const hasOtherFaults = (textOf('faults') ?? '') !== inOneField(down.length > 0 ? [downInWords(down)] : []);
  if (hasOtherFaults || conditions === UNKNOWN_LABEL)
    unknownSettings.push(
      ...FAULT_PATHS.filter((path) => path !== SETTINGS.down.path || conditions === undefined),
    );
  return { experiment, unknownSettings };
}
