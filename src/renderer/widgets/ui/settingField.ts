import { NUMBER_FIELDS } from '../../../shared/settings/numberFields';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';

/** The label and the tip of a setting's field, for `v-bind`. */
export function settingField(id: SettingId) {
  const { label, about } = SETTINGS[id];
  return { label, tip: about };
}

/** The same with the number's unit and limits. */
export function settingNumberField(id: keyof typeof NUMBER_FIELDS) {
  return { ...NUMBER_FIELDS[id], ...settingField(id) };
}
