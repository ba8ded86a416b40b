import { columnOf, csvRows } from '../../shared/basics/csv';
import {
  FAILURE_COLUMN_NAMES,
  SPLIT_VOTE_COLUMN,
  TRIAL_COLUMNS,
  type TrialField,
} from '../../shared/results/trialColumns';
import { toMicroseconds } from './csvLines';
import { END_COLUMN_NAMES, SETTING_COLUMN_NAMES, withFailureFields } from './settingColumns';

/**
 * trials.csv follows RFC 4180, with one header line, units in the column names, empty fields for values that do not
 * apply, and times rounded to the microsecond. Spreadsheets and pandas open it with default options. Its columns are
 * defined in shared/results/trialColumns.ts and settingColumns.ts.
 */

type TimeField = Extract<TrialField, `${string}Ms`>;

export function isTimeField(field: TrialField): field is TimeField {
  return field.endsWith('Ms');
}

const TIME_FIELDS = TRIAL_COLUMNS.map(({ field }) => field).filter(isTimeField);

/** Returns a copy of the trial with its times rounded to the microsecond, as in trials.csv. */
export function asWritten<Trial extends Record<TimeField, number | null>>(trial: Trial): Trial {
  const written = { ...trial };
  const times: Record<TimeField, number | null> = written;
  for (const field of TIME_FIELDS) {
    const ms = times[field];
    if (ms !== null) times[field] = toMicroseconds(ms);
  }
  return written;
}

const RECORD_COLUMN_NAMES = TRIAL_COLUMNS.map(({ name }) => name).filter(
  (name) => !FAILURE_COLUMN_NAMES.includes(name),
);

/** Index of the first setting column in trials.csv. Further trial columns follow the settings. */
const SETTINGS_FROM_COLUMN = RECORD_COLUMN_NAMES.indexOf(columnOf('addedDelayMs'));
export const TRIALS_COLUMN_NAMES = [
  ...RECORD_COLUMN_NAMES.toSpliced(SETTINGS_FROM_COLUMN, 0, ...SETTING_COLUMN_NAMES),
  SPLIT_VOTE_COLUMN,
  ...withFailureFields(END_COLUMN_NAMES, FAILURE_COLUMN_NAMES),
];

export const TRIALS_HEADER = csvRows([TRIALS_COLUMN_NAMES]);

/** Returns the header of trial rows that are written without the setting columns, or with only the first of `END_COLUMN_NAMES`. */
export function recordsHeader(end: readonly string[] = []): string {
  return csvRows([
    [...RECORD_COLUMN_NAMES, SPLIT_VOTE_COLUMN, ...withFailureFields(end, FAILURE_COLUMN_NAMES)],
  ]);
}
