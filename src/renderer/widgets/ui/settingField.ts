import type { NumberField } from '../../../shared/settings/setting';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';

export function settingField(id: SettingId) {
  const { label, about } = SETTINGS[id];
  return { label, tip: about };
}

export function numberLimits(id: SettingId): NumberField {
  const { field } = SETTINGS[id];
  if (field === undefined) throw new Error(`The setting ${id} has no number field.`);
  return field;
}

export function settingNumberField(id: SettingId) {
  return { ...numberLimits(id), ...settingField(id) };
}
