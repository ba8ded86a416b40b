import { csvRows, VERSION_COLUMN, type CsvValue } from '../../shared/basics/csv';
import type { Experiment } from '../../shared/experiment/experiment';
import { TRIAL_COLUMNS } from '../../shared/results/trialColumns';
import {
  columnsBesides,
  inOneField,
  SETTING_COLUMNS,
  settingFields,
  type SettingColumn,
} from '../../shared/settings/columns';
import { isAtAny, nonDefaults } from '../../shared/settings/describe';
import { experimentField } from './experimentField';
import type { ExperimentFile } from './runFiles';

/** This file defines the columns of trials.csv that hold run settings rather than fields of a trial record. */

/** Value of the `conditions` column when the conditions and the environment are the defaults. */
export const DEFAULT_CONDITIONS_LABEL = 'default';
/** Stands for an unknown value in `conditions` and `other_settings`, where an empty one would mean something else. */
export const UNKNOWN_LABEL = 'unknown';
/** Maximum length of the `conditions` label, which is repeated in every CSV row. */
const MAX_LABEL_LENGTH = 60;

/** The setting columns that precede `conditions`, in their released order. */
export const INNER_COLUMNS = [
  ...['system', 'durability', 'client_load_per_second', 'arrivals', 'clients', 'value_bytes', 'reads'],
  ...['lease_reads', 'key_skew', 'outage_ms', 'trial_cap_ms'],
].flatMap((name) => SETTING_COLUMNS.filter((column) => column.name === name));

/** All other settings that a trial's record lacks. They end each row, so that no released column moves. */
export const APPENDED_COLUMNS = columnsBesides([...TRIAL_COLUMNS, ...INNER_COLUMNS].map(({ name }) => name));

/** Setting columns that trials.csv and cells.csv repeat in every row, other than `APPENDED_COLUMNS`. */
export const REPEATED_COLUMNS: readonly SettingColumn[] = [
  ...INNER_COLUMNS,
  { name: 'conditions', path: 'conditions', of: conditionsLabel },
];

export const SETTING_COLUMN_NAMES = [
  ...REPEATED_COLUMNS.map(({ name }) => name),
  'system_version',
  'experiment',
];

export const SWEEP_COLUMN = 'sweep_id';
/** The column of a compact CSV for the settings that have no column of their own. */
export const OTHER_SETTINGS_COLUMN = 'other_settings';

/** The columns of trials.csv that follow `split_vote`, and are the same in all rows of a run. */
export const END_COLUMN_NAMES = [VERSION_COLUMN, SWEEP_COLUMN, ...APPENDED_COLUMNS.map(({ name }) => name)];

/** Inserts what belongs to `FAILURE_COLUMN_NAMES` into what belongs to `END_COLUMN_NAMES`, after the column `failure`. */
export function withFailureFields<T>(end: readonly T[], ofFailure: readonly T[]): T[] {
  return end.toSpliced(END_COLUMN_NAMES.indexOf('failure') + 1, 0, ...ofFailure);
}

/** The settings that the column `conditions` summarises, by path. */
export const SUMMARISED_SETTINGS = ['conditions', 'environment'];

/** Paths of the settings that are unknown when a trials CSV has no setting columns. */
export const SETTINGS_NOT_IN_RECORDS = [...INNER_COLUMNS.map(({ path }) => path), ...SUMMARISED_SETTINGS];

function conditionsLabel(experiment: Experiment): string {
  const label = inOneField(nonDefaults(experiment));
  if (label === '') return DEFAULT_CONDITIONS_LABEL;
  return label.length > MAX_LABEL_LENGTH ? `${label.slice(0, MAX_LABEL_LENGTH - 1)}…` : label;
}

/** The values of a run's setting columns in trials.csv. */
export interface RowSettings {
  /** The values of `SETTING_COLUMN_NAMES` in the first row, which holds the experiment's JSON. */
  readonly first: readonly CsvValue[];
  readonly later: readonly CsvValue[];
  /** The values of `END_COLUMN_NAMES`. */
  readonly end: readonly CsvValue[];
}

export const WITHOUT_SETTINGS: RowSettings = { first: [], later: [], end: [] };

export type RunSettings = Pick<
  ExperimentFile,
  'experiment' | 'versions' | 'unknownSettings' | 'thinned' | 'sweepId'
> & {
  /** The name that the user gave the run. Defaults to `firstNameOf`. */
  readonly givenName?: string | undefined;
};

/** Returns the name with which the user began a run, if any. The name of a sweep's cell is generated. */
export function firstNameOf({ experiment: { name, kind }, sweepId }: RunSettings): string | undefined {
  return name === kind || sweepId !== undefined ? undefined : name;
}

/** Returns a run's setting columns for trials.csv. Unknown settings become empty fields. */
export function rowSettings(run: RunSettings, version = measuringVersion(run)): RowSettings {
  const { versions, unknownSettings = [], sweepId = null, givenName = firstNameOf(run) } = run;
  const isPartlyKnown = unknownSettings.some(
    (path) => path.includes('.') && isAtAny(path, SUMMARISED_SETTINGS),
  );
  const repeated = settingFields(REPEATED_COLUMNS, run);
  const inner = [...(isPartlyKnown ? repeated.with(-1, UNKNOWN_LABEL) : repeated), versions.system ?? null];
  return {
    first: [...inner, unknownSettings.length === 0 ? experimentField(run, givenName) : null],
    later: [...inner, null],
    end: [version, sweepId, ...settingFields(APPENDED_COLUMNS, run)],
  };
}

/** Returns the version of Raft Lab that began a run. Null for an imported or rebuilt run, where only rows can tell. */
export function measuringVersion({ versions, unknownSettings }: RunSettings): string | null {
  return unknownSettings === undefined ? versions.raftLab : null;
}

/** Encodes values that continue a CSV row, with a comma before each. */
export function followingFields(values: readonly CsvValue[]): string {
  return csvRows([[null, ...values]]).trimEnd();
}
