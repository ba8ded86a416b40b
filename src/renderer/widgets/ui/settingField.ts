import { MAX_SEED, MAX_TRIALS } from '../../../shared/experiment/fields';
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

export const TRIALS_FIELD = { unit: '', whole: true, min: 1, max: MAX_TRIALS };
export const SEED_FIELD = { label: 'Seed', unit: '', whole: true, min: 0, max: MAX_SEED, step: 1 };
