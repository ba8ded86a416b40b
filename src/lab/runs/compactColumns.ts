import { columnOf, VERSION_COLUMN } from '../../shared/basics/csv';
import { TRAIT_KEYS } from '../../shared/cluster/traits';
import { SPLIT_VOTE_COLUMN, type TrialField } from '../../shared/results/trialColumns';
import { columnsBesides } from '../../shared/settings/columns';
import type { SettingId } from '../../shared/settings/setting';
import { JUDGED_IDS, SETTINGS } from '../../shared/settings/settings';
import { OTHER_SETTINGS_COLUMN, SWEEP_COLUMN } from './settingColumns';

/** This file defines the columns of the compact CSV: the part of trials.csv that a plot usually needs. */

/** The most columns in a compact CSV, of trials or of a sweep's cells. */
export const MOST_COMPACT_COLUMNS = 36;

export const COMPACT_IDS = ['runId', 'trial'] as const satisfies readonly TrialField[];
export const COMPACT_VALUES = [
  'downtimeMs',
  'termsUsed',
  'clean',
  'nodes',
  'electionTimeoutMinMs',
  'electionTimeoutMaxMs',
  'heartbeatMs',
  'latency',
  'crashMode',
  'engine',
  'outcome',
  'preVote',
  'checkQuorum',
  'loss',
] as const satisfies readonly TrialField[];

const LEADING = [
  ...COMPACT_IDS.map(columnOf),
  SPLIT_VOTE_COLUMN,
  ...COMPACT_VALUES.map(columnOf),
  VERSION_COLUMN,
  SWEEP_COLUMN,
];
/** The settings that Live shows, and the failure. The sites are part of `latency`. */
const SHOWN: readonly SettingId[] = [
  'kind',
  'persist',
  'durability',
  'load',
  'clients',
  'nodeTimeouts',
  ...JUDGED_IDS,
  ...TRAIT_KEYS,
  'failure',
];
const SHOWN_NAMES = ['system', 'faults', ...SHOWN.map((id) => SETTINGS[id].column?.name)];
export const COMPACT_SETTINGS = columnsBesides(LEADING).filter(({ name }) => SHOWN_NAMES.includes(name));

/** Without the added delay, an import would lose the doubt on a range that is too narrow for its machine. */
export const COMPACT_LATER_VALUES = [
  'clientDowntimeMs',
  'addedDelayMs',
] as const satisfies readonly TrialField[];

const LATER = [...COMPACT_LATER_VALUES.map(columnOf), OTHER_SETTINGS_COLUMN];

export const COMPACT_COLUMNS = [...LEADING, ...COMPACT_SETTINGS.map(({ name }) => name), ...LATER];

/** Returns the columns that a compact CSV lacks for an import. Without one, a stated setting would seem unstated. */
export function missingCompactColumns(header: readonly string[]): string[] {
  // The files of 0.10.0 end before `failure`.
  const optional = [
    VERSION_COLUMN,
    SWEEP_COLUMN,
    ...LATER,
    ...(header.includes(OTHER_SETTINGS_COLUMN) ? [] : ['failure']),
  ];
  return COMPACT_COLUMNS.filter((name) => !header.includes(name) && !optional.includes(name));
}
