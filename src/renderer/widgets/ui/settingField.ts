import type { NumberField } from '../../../shared/settings/setting';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';

/** The label and the tip of a setting's field, for `v-bind`. */
export function settingField(id: SettingId) {
  const { label, about } = SETTINGS[id];
  return { label, tip: about };
}

/** The unit and limits of a setting's number field, for `v-bind`. */
export function numberLimits(id: SettingId): NumberField {
  const { field } = SETTINGS[id];
  if (field === undefined) throw new Error(`The setting ${id} has no number field.`);
  return field;
}

/** Returns the label, tooltip, unit and limits of a setting's number field, for `v-bind`. */
export function settingNumberField(id: SettingId) {
  return { ...numberLimits(id), ...settingField(id) };
}
