import type { Experiment } from '../experiment/experiment';
import { whyNotSetAt } from '../systems/support';
import { SETTINGS, type SettingId } from './settings';

export interface OverruledSetting {
  readonly id: SettingId;
  readonly why: string;
  /** As the user wrote it. */
  readonly given: string;
  /** As the system runs. */
  readonly taken: string;
}

/**
 * The settings that the user chose and the measured system does not follow. Flags are refused for them. Files get a
 * warning, because released versions ran such files.
 */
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
