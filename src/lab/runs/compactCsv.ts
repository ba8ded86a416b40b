import { join } from 'node:path';
import { columnOf, csvRows } from '../../shared/basics/csv';
import { withDelayLabels } from '../../shared/delays/distribution';
import { SPLIT_VOTE_COLUMN, splitVoteOf, type TrialField } from '../../shared/results/trialColumns';
import { RUN_FILES } from './folder';
import { readTrials } from './readTrials';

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
] as const satisfies readonly TrialField[];

export const COMPACT_HEADER = csvRows([[...IDS.map(columnOf), SPLIT_VOTE_COLUMN, ...VALUES.map(columnOf)]]);

/** Yields the compact CSV rows of the run in `folder`. @throws LabError `bad-file` */
export async function* compactRows(folder: string): AsyncGenerator<string> {
  let latency: string | null = null;
  for await (const trials of readTrials(join(folder, RUN_FILES.trials))) {
    if (trials[0] === undefined) continue;
    // Runs stored by 0.4.0 list every sample of the round trips between sites.
    latency ??= withDelayLabels(trials[0].latency);
    yield csvRows(
      trials.map((trial) => [
        ...IDS.map((field) => trial[field]),
        splitVoteOf(trial),
        ...VALUES.map((field) => (field === 'latency' ? latency : trial[field])),
      ]),
    );
  }
}
