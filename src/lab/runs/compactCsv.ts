import { join } from 'node:path';
import { columnOf, csvRows, VERSION_COLUMN } from '../../shared/basics/csv';
import { TRAIT_KEYS } from '../../shared/cluster/traits';
import { SPLIT_VOTE_COLUMN, splitVoteOf, type TrialField } from '../../shared/results/trialColumns';
import { columnsBesides, settingFields } from '../../shared/settings/columns';
import type { SettingId } from '../../shared/settings/setting';
import { JUDGED_IDS, SETTINGS } from '../../shared/settings/settings';
import type { CountedRun } from './copiedRuns';
import { RUN_FILES } from './folder';
import { readTrialRows } from './readTrials';
import { followingFields, measuringVersion, SWEEP_COLUMN } from './settingColumns';

/** Identifier columns of the compact CSV, the subset of trials.csv that a plot usually needs. */

const IDS = ['runId', 'trial'] as const satisfies readonly TrialField[];
const VALUES = [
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

const RELEASED = [
  ...IDS.map(columnOf),
  SPLIT_VOTE_COLUMN,
  ...VALUES.map(columnOf),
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
const APPENDED = columnsBesides(RELEASED).filter(({ name }) => SHOWN_NAMES.includes(name));

export const COMPACT_HEADER = csvRows([[...RELEASED, ...APPENDED.map(({ name }) => name)]]);

/** Yields the compact CSV rows of the trials that count for a run. @throws LabError `bad-file` */
export async function* compactRows({ folder, file, repeated }: CountedRun): AsyncGenerator<string> {
  const end = `${followingFields(settingFields(APPENDED, file))}\r\n`;
  for await (const all of readTrialRows(join(folder, RUN_FILES.trials))) {
    const rows = all.filter(({ trial }) => !repeated.has(trial.trial));
    yield csvRows(
      rows.map(({ trial, settings }) => [
        ...IDS.map((field) => trial[field]),
        splitVoteOf(trial),
        ...VALUES.map((field) => trial[field]),
        settings.get(VERSION_COLUMN) ?? measuringVersion(file),
        settings.get(SWEEP_COLUMN) ?? file.sweepId ?? null,
      ]),
    ).replaceAll('\r\n', () => end);
  }
}
