import { join } from 'node:path';
import { csvRows, VERSION_COLUMN } from '../../shared/basics/csv';
import { splitVoteOf } from '../../shared/results/trialColumns';
import { settingFields } from '../../shared/settings/columns';
import {
  COMPACT_COLUMNS,
  COMPACT_IDS,
  COMPACT_LATER_VALUES,
  COMPACT_SETTINGS,
  COMPACT_VALUES,
} from './compactColumns';
import type { CountedRun } from './copiedRuns';
import { RUN_FILES } from './folder';
import { otherSettingsField } from './otherSettings';
import { readTrialRows } from './readTrials';
import { measuringVersion, SWEEP_COLUMN, type RunSettings } from './settingColumns';

export const COMPACT_HEADER = csvRows([COMPACT_COLUMNS]);

/** Yields the compact CSV rows of the trials that count for a run. @throws LabError `bad-file` */
export async function* compactRows(
  { folder, repeated }: CountedRun,
  run: RunSettings,
): AsyncGenerator<string> {
  const shown = settingFields(COMPACT_SETTINGS, run);
  let others: string | null = otherSettingsField(run);
  for await (const all of readTrialRows(join(folder, RUN_FILES.trials))) {
    const rows = all.filter(({ trial }) => !repeated.has(trial.trial));
    yield csvRows(
      rows.map(({ trial, settings }, at) => [
        ...COMPACT_IDS.map((field) => trial[field]),
        splitVoteOf(trial),
        ...COMPACT_VALUES.map((field) => trial[field]),
        settings.get(VERSION_COLUMN) ?? measuringVersion(run),
        settings.get(SWEEP_COLUMN) ?? run.sweepId ?? null,
        ...shown,
        ...COMPACT_LATER_VALUES.map((field) => trial[field]),
        at === 0 ? others : null,
      ]),
    );
    if (rows.length > 0) others = null;
  }
}
