import { TRAIT_KEYS } from '../../shared/cluster/traits';
import type { Experiment } from '../../shared/experiment/experiment';
import { downInWords } from '../../shared/experiment/faultWords';
import { FAULT_PATHS, inOneField } from '../../shared/settings/columns';
import { isAtAny } from '../../shared/settings/describe';
import type { Setting } from '../../shared/settings/setting';
import { SETTING_IDS, SETTINGS } from '../../shared/settings/settings';
import type { SettingFields } from './rowsOfRun';
import { DEFAULT_CONDITIONS_LABEL, SUMMARISED_SETTINGS } from './settingColumns';

/** The settings of the environment and the conditions, which have the last columns of trials.csv. */
const APPENDED = SETTING_IDS.map((id) => SETTINGS[id]).filter(({ path }) =>
  isAtAny(path, SUMMARISED_SETTINGS),
);

/**
 * Gives an experiment the traits, environment and conditions in the columns of a CSV that lacks its `experiment` field.
 * Measured delays and faults have only a label there, and stay unknown. So does the stretch of a fast run.
 */
export function withAppendedSettings(
  base: Experiment,
  fields: SettingFields,
): { readonly experiment: Experiment; readonly unknownSettings: readonly string[] } {
  const textOf = (name = ''): string | undefined => fields.get(name)?.text;
  const unknownSettings = base.fast === true ? ['stretch'] : [];
  let experiment = base;
  const read = ({ column, path, accepts, apply }: Setting): void => {
    const text = textOf(column?.name)?.replaceAll(' ', '+');
    if (text === undefined) return;
    if (accepts(text)) experiment = apply(text, experiment);
    else unknownSettings.push(path);
  };
  for (const id of TRAIT_KEYS) read(SETTINGS[id]);
  if (textOf('conditions') === DEFAULT_CONDITIONS_LABEL) return { experiment, unknownSettings };
  // Every row has a write time, unless the file has none of these columns.
  if (textOf(SETTINGS.persist.column?.name) === undefined)
    return { experiment, unknownSettings: [...SUMMARISED_SETTINGS, ...unknownSettings] };
  for (const setting of APPENDED) read(setting);
  const { down } = experiment.conditions;
  const hasOtherFaults = (textOf('faults') ?? '') !== inOneField(down.length > 0 ? [downInWords(down)] : []);
  if (hasOtherFaults) unknownSettings.push(...FAULT_PATHS.filter((path) => path !== SETTINGS.down.path));
  return { experiment, unknownSettings };
}
