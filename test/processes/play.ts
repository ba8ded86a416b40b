import { expect } from 'vitest';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { loadTrials } from '../../src/lab/runs/library';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import type { RunSummary } from '../../src/shared/results/runStatistics';
import { trialRecordSchema } from '../../src/shared/results/trialColumns';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { folderForTest } from '../folders';
import { spawner } from './support';

/** Time for an election, and for several more where votes are split or the machine stands still. */
export const LONG_OUTAGE_MS = 2000;

interface Played {
  readonly summary: RunSummary;
  readonly trials: readonly TrialRecord[];
  /** What the run told besides. */
  readonly events: readonly string[];
}

/** Runs an experiment of three real nodes; its trials are as they were read back from disk. */
export async function play(wanted: object, settings: Partial<typeof DEFAULT_SETTINGS> = {}): Promise<Played> {
  const folder = folderForTest();
  const cluster = { ...DEFAULT_SETTINGS, nodes: 3, durability: 'os', ...settings };
  let runId = '';
  const events: string[] = [];
  const experiment = experimentSchema.parse({
    concurrency: 1,
    trials: 2,
    trialCapMs: 60_000,
    cluster,
    ...wanted,
  });
  const summary = await runOnNewClusters({
    experiment,
    spawner,
    runsFolder: folder,
    version: '0.0.0',
    signal: new AbortController().signal,
    onProgress: (progress) => (runId = progress.runId),
    onEvent: ({ text }) => events.push(text),
  });
  const trials = await loadTrials(folder, runId);
  expect(trials).toHaveLength(experiment.trials);
  for (const trial of trials) trialRecordSchema.parse(trial);
  return { summary, trials, events };
}
