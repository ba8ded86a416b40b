import type { Experiment } from '../experiment/experiment';
import { whyNotSetAt } from '../systems/support';
import { SETTINGS, type SettingId } from './settings';

interface OverruledSetting {
  readonly id: SettingId;
  readonly why: string;
  readonly given: string;
  readonly taken: string;
}

/** Returns the settings that the user chose but the measured system would ignore. Callers refuse them. */
export function overruledSettings(
  chosen: readonly SettingId[],
  given: Experiment,
  taken: Experiment,
): OverruledSetting[] {
  return chosen.flatMap((id) => {
    const { path, read } = SETTINGS[id];
    const why = whyNotSetAt(path, taken.system);
    return why === null || read(given) === read(taken)
      ? []
      : [{ id, why, given: read(given), taken: read(taken) }];
  });
}
