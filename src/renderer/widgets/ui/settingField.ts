import type { NumberField } from '../../../shared/settings/setting';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';

/** The limits of the two fields of a write time, on Live and in the Advisor. */
export const WRITE_LIMITS = {
  median: { unit: 'ms', min: 0, max: 10_000, step: 0.5 },
  p99: { unit: 'ms', min: 0, max: 20_000, step: 1 },
} as const;

/** The notes that tell the two rates apart, wherever both have a field. */
export const RATE_NOTES = { load: 'affects downtime', writeRate: 'affects advice only' } as const;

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
