import { VERSION_COLUMN, type CsvTable, type CsvValue } from '../basics/csv';
import { cached } from '../basics/cache';
import type { Experiment } from '../experiment/experiment';
import type { SystemId } from '../systems';
import { ALL_SETTINGS, isAtAny, nonDefaults } from './describe';
import { SETTINGS } from './settings';

/** This file derives the setting columns of all CSV files from the table of settings. */

export interface SettingColumn {
  readonly name: string;
  /** Path of the setting in an experiment file, such as `cluster.durability`. */
  readonly path: string;
  /** Returns the column's value for an experiment, or null if the setting is absent. */
  readonly of: (experiment: Experiment) => CsvValue;
}

/** The order of the released columns. A column that is not listed follows these, so that none of them moves. */
const COLUMN_ORDER: readonly string[] = [
  ...[
    'engine',
    'kind',
    'system',
    'nodes',
    'election_timeout_min_ms',
    'election_timeout_max_ms',
    'heartbeat_ms',
  ],
  ...['latency', 'places', 'loss', 'pre_vote', 'check_quorum', 'persist', 'durability'],
  ...['client_load_per_second', 'arrivals', 'clients', 'value_bytes', 'reads', 'lease_reads', 'key_skew'],
  ...['writes_per_second', 'stall', 'stalls_per_day', 'node_timeouts', 'faults', 'down', 'initial_leader'],
  ...[
    'candidate_timeout',
    'timer_noise',
    'timer_quantum_ms',
    'timer_phase',
    'clock_drift_ppm',
    'own_latency',
  ],
  ...['reaction', 'loss_bursts', 'extra_entries', 'synchronised_heartbeat', 'crash_offset', 'crash_mode'],
  ...['outage_ms', 'observe_ms', 'trial_cap_ms', 'stretch', 'transport', 'blocking_writes', 'failure'],
];

/** The settings that describe faults of single nodes and links. */
export const FAULT_PATHS = [
  'conditions.slowDisks',
  'conditions.links',
  SETTINGS.down.path,
  'conditions.timeline',
];
const NO_FAULT_PATHS = ALL_SETTINGS.map(({ path }) => path).filter((path) => !FAULT_PATHS.includes(path));

/** Joins phrases for a field that every row repeats. Avoids commas, because unquoted rows parse several times faster. */
export function inOneField(phrases: readonly string[]): string {
  return phrases.join(', ').replaceAll(', ', ' / ');
}

const FAULTS: SettingColumn = {
  name: 'faults',
  path: 'conditions.links',
  of: (experiment) => inOneField(nonDefaults(experiment, NO_FAULT_PATHS)) || null,
};

const rankOf = ({ name }: SettingColumn): number =>
  COLUMN_ORDER.includes(name) ? COLUMN_ORDER.indexOf(name) : COLUMN_ORDER.length;

export const SETTING_COLUMNS: readonly SettingColumn[] = [
  ...ALL_SETTINGS.flatMap(({ column, path }) => (column === null ? [] : { ...column, path })),
  FAULTS,
].sort((a, b) => rankOf(a) - rankOf(b));

/** The settings behind a row of a table, or behind a curve of a chart. */
export interface Tested {
  readonly experiment: Experiment;
  /** Paths of the settings that are unknown, or that mean nothing for this result. */
  readonly unknownSettings?: readonly string[] | undefined;
  /** Set if the figures are predicted for the experiment, and do not come from its trials. */
  readonly isPredicted?: boolean;
  /** The system of a prediction, which may be one that no experiment can run. */
  readonly predictedSystem?: SystemId | undefined;
}

/** The settings of an experiment that mean nothing without trials. */
export const OF_TRIALS = ['trialCapMs', 'stretch', SETTINGS.crash.path];

/** Returns the settings behind the prediction that a run is compared with. */
export function predictionBeside({ experiment, unknownSettings = [] }: Tested): Tested {
  return { experiment, unknownSettings: [...unknownSettings, ...OF_TRIALS], isPredicted: true };
}

/** Returns the setting columns that a file with these columns lacks. */
export function columnsBesides(names: readonly string[]): SettingColumn[] {
  return SETTING_COLUMNS.filter(({ name }) => !names.includes(name));
}

/** Returns a result's fields in these columns. An unknown setting has an empty field. */
export function settingFields(columns: readonly SettingColumn[], tested: Tested): CsvValue[] {
  const { experiment, unknownSettings = [], isPredicted = false, predictedSystem } = tested;
  return columns.map(({ path, of }) => {
    if (path === 'engine' && isPredicted) return 'prediction';
    if (path === 'system' && predictedSystem !== undefined) return predictedSystem;
    return isAtAny(path, unknownSettings) ? null : of(experiment);
  });
}

/**
 * Appends the settings that a table lacks. They follow the column of the version, which was last when it was released.
 *
 * @param tested the settings of each row. A row that no experiment of the lab made, such as a published one, has none.
 */
export function withSettingColumns(
  { columns, rows }: CsvTable,
  tested: readonly (Tested | undefined)[],
): CsvTable {
  const version = columns.includes(VERSION_COLUMN) ? [] : [VERSION_COLUMN];
  const added = columnsBesides(columns);
  const known = new Map<Tested, readonly CsvValue[]>();
  const endOf = (one: Tested | undefined) =>
    one === undefined ? added.map(() => null) : cached(known, one, () => settingFields(added, one));
  return {
    columns: [...columns, ...version, ...added.map(({ name }) => name)],
    rows: rows.map((row, at) => [...row, ...version.map(() => null), ...endOf(tested[at])]),
  };
}
