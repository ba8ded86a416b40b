import { csvRows, type CsvValue } from '../../shared/basics/csv';
import type { Experiment } from '../../shared/experiment/experiment';
import { nonDefaults } from '../../shared/settings/describe';
import { SETTING_IDS, SETTINGS, type SettingId } from '../../shared/settings/settings';
import type { ExperimentFile } from './runFiles';

/** The columns of trials.csv that hold the run's settings and are no part of a trial's record. */

/** In the column `system`: the lab's own nodes. */
const OWN_SYSTEM = 'raft-lab';
/** In the column `conditions`: neither conditions nor environment differ from their defaults. */
export const DEFAULT_CONDITIONS_LABEL = 'default';
/** Every row repeats the label, so it is shortened to this. */
const MAX_LABEL_LENGTH = 60;

export interface SettingColumn {
  readonly name: string;
  /** In an experiment file. */
  readonly path: string;
  /** Null where the setting does not apply. */
  readonly of: (experiment: Experiment) => CsvValue;
}

/** Released files have durability before the other settings. */
const CLUSTER_COLUMNS = [...new Set<SettingId>(['durability', ...SETTING_IDS])].flatMap((id) => {
  const { rowColumn, path } = SETTINGS[id];
  return rowColumn === undefined ? [] : [{ ...rowColumn, path }];
});

/** Columns that hold one setting each. */
export const VALUE_COLUMNS: readonly SettingColumn[] = [
  { name: 'system', path: 'system', of: ({ system }) => system ?? OWN_SYSTEM },
  ...CLUSTER_COLUMNS,
  { name: 'outage_ms', path: 'outageMs', of: ({ outageMs }) => outageMs },
  { name: 'trial_cap_ms', path: 'trialCapMs', of: ({ trialCapMs }) => trialCapMs },
];

/** Columns that trials.csv and cells.csv fill in every row. */
export const REPEATED_COLUMNS: readonly SettingColumn[] = [
  ...VALUE_COLUMNS,
  { name: 'conditions', path: 'conditions', of: conditionsLabel },
];

export const SETTING_COLUMN_NAMES = [
  ...REPEATED_COLUMNS.map(({ name }) => name),
  'system_version',
  'experiment',
];

/** The settings that the column `conditions` summarises, by path. */
export const SUMMARISED_SETTINGS = ['conditions', 'environment'];

/** The settings that a trials CSV without these columns lacks, by path. */
export const SETTINGS_NOT_IN_RECORDS = [...VALUE_COLUMNS.map(({ path }) => path), ...SUMMARISED_SETTINGS];

/** Without commas: rows without quotes are read several times faster. */
function conditionsLabel(experiment: Experiment): string {
  const label = nonDefaults(experiment).join(', ').replaceAll(', ', ' / ');
  if (label === '') return DEFAULT_CONDITIONS_LABEL;
  return label.length > MAX_LABEL_LENGTH ? `${label.slice(0, MAX_LABEL_LENGTH - 1)}…` : label;
}

/** The setting columns of a row, each after a comma. */
export interface RowSettings {
  /** Of the first row, which alone has the whole experiment: with measured delays that is tens of kilobytes. */
  readonly first: string;
  readonly later: string;
}

export const WITHOUT_SETTINGS: RowSettings = { first: '', later: '' };

export type RunSettings = Pick<ExperimentFile, 'experiment' | 'versions' | 'unknownSettings'>;

/** Unknown settings are empty fields. */
export function rowSettings({ experiment, versions, unknownSettings = [] }: RunSettings): RowSettings {
  const values = REPEATED_COLUMNS.map(({ path, of }) =>
    unknownSettings.includes(path) ? null : of(experiment),
  );
  const fields = (json: string | null): string =>
    `,${csvRows([[...values, versions.system ?? null, json]]).trimEnd()}`;
  return {
    first: fields(unknownSettings.length === 0 ? asAsciiJson(experiment) : null),
    later: fields(null),
  };
}

/**
 * ASCII survives every encoding that a spreadsheet saves in. The name is left out, as an import has its file's; so are
 * the threads of a simulation, which writes the same bytes on any number of them.
 */
function asAsciiJson(experiment: Experiment): string {
  const concurrency = experiment.engine === 'simulation' ? undefined : experiment.concurrency;
  return JSON.stringify({ ...experiment, name: undefined, concurrency }).replaceAll(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
