import { join } from 'node:path';
import { csvRows, VERSION_COLUMN } from '../../shared/basics/csv';
import { splitVoteOf } from '../../shared/results/trialColumns';
import { settingFields } from '../../shared/settings/columns';
import { COMPACT_COLUMNS, COMPACT_IDS, COMPACT_SETTINGS, COMPACT_VALUES } from './compactColumns';
import type { CountedRun } from './copiedRuns';
import { RUN_FILES } from './folder';
import { readTrialRows } from './readTrials';
import { followingFields, measuringVersion, SWEEP_COLUMN } from './settingColumns';

export const COMPACT_HEADER = csvRows([COMPACT_COLUMNS]);

/** Yields the compact CSV rows of the trials that count for a run. @throws LabError `bad-file` */
export async function* compactRows({ folder, file, repeated }: CountedRun): AsyncGenerator<string> {
  const end = `${followingFields(settingFields(COMPACT_SETTINGS, file))}\r\n`;
  for await (const all of readTrialRows(join(folder, RUN_FILES.trials))) {
    const rows = all.filter(({ trial }) => !repeated.has(trial.trial));
    yield csvRows(
      rows.map(({ trial, settings }) => [
        ...COMPACT_IDS.map((field) => trial[field]),
        splitVoteOf(trial),
        ...COMPACT_VALUES.map((field) => trial[field]),
        settings.get(VERSION_COLUMN) ?? measuringVersion(file),
        settings.get(SWEEP_COLUMN) ?? file.sweepId ?? null,
      ]),
    ).replaceAll('\r\n', () => end);
  }
}
