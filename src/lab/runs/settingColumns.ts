import { csvRows, VERSION_COLUMN, type CsvValue } from '../../shared/basics/csv';
import type { Experiment } from '../../shared/experiment/experiment';
import { nonDefaults } from '../../shared/settings/describe';
import { COLUMN_ORDER } from '../../shared/settings/setting';
import { SETTINGS } from '../../shared/settings/settings';
import { experimentField } from './experimentField';
import type { ExperimentFile } from './runFiles';

/** This file defines the columns of trials.csv that hold run settings rather than fields of a trial record. */

/** Value of the `system` column for built-in nodes. */
const OWN_SYSTEM = 'raft-lab';
/** Value of the `conditions` column when the conditions and the environment are the defaults. */
export const DEFAULT_CONDITIONS_LABEL = 'default';
/** Maximum length of the `conditions` label, which is repeated in every CSV row. */
const MAX_LABEL_LENGTH = 60;

export interface SettingColumn {
  readonly name: string;
  /** Path of the setting in an experiment file, such as `cluster.durability`. */
  readonly path: string;
  /** Returns the column's value for an experiment, or null if the setting does not apply. */
  readonly of: (experiment: Experiment) => CsvValue;
}

const ORDERED_COLUMNS = COLUMN_ORDER.flatMap((name) =>
  Object.values(SETTINGS).flatMap(({ rowColumn, path }) =>
    rowColumn?.name === name ? [{ ...rowColumn, path }] : [],
  ),
);
const APPENDED_FROM = COLUMN_ORDER.indexOf('key_skew') + 1;

/** Setting columns added after `key_skew`, if any. They end each row, so that older columns keep their positions. */
export const APPENDED_COLUMNS: readonly SettingColumn[] = ORDERED_COLUMNS.slice(APPENDED_FROM);

const INNER_COLUMNS: readonly SettingColumn[] = [
  { name: 'system', path: 'system', of: ({ system }) => system ?? OWN_SYSTEM },
  ...ORDERED_COLUMNS.slice(0, APPENDED_FROM),
  { name: 'outage_ms', path: 'outageMs', of: ({ outageMs }) => outageMs },
  { name: 'trial_cap_ms', path: 'trialCapMs', of: ({ trialCapMs }) => trialCapMs },
];

/** Columns that hold one setting each. */
export const VALUE_COLUMNS = [...INNER_COLUMNS, ...APPENDED_COLUMNS];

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

/** The columns of trials.csv that follow `split_vote`. */
export const END_COLUMN_NAMES = [VERSION_COLUMN, SWEEP_COLUMN, ...APPENDED_COLUMNS.map(({ name }) => name)];

/** The settings that the column `conditions` summarises, by path. */
export const SUMMARISED_SETTINGS = ['conditions', 'environment'];

/** Paths of the settings that are unknown when a trials CSV has no setting columns. */
export const SETTINGS_NOT_IN_RECORDS = [...VALUE_COLUMNS.map(({ path }) => path), ...SUMMARISED_SETTINGS];

/** Summarises the non-default conditions. Avoids commas, because unquoted CSV rows parse several times faster. */
function conditionsLabel(experiment: Experiment): string {
  const label = nonDefaults(experiment).join(', ').replaceAll(', ', ' / ');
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
>;

/** Returns a run's setting columns for trials.csv. Unknown settings become empty fields. */
export function rowSettings(run: RunSettings, version = measuringVersion(run)): RowSettings {
  const { experiment, versions, unknownSettings = [], sweepId = null } = run;
  const valueOf = ({ path, of }: SettingColumn) => (unknownSettings.includes(path) ? null : of(experiment));
  const inner = [...REPEATED_COLUMNS.map(valueOf), versions.system ?? null];
  return {
    first: [...inner, unknownSettings.length === 0 ? experimentField(run) : null],
    later: [...inner, null],
    end: [version, sweepId, ...APPENDED_COLUMNS.map(valueOf)],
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
