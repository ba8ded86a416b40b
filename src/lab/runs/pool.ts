import { join } from 'node:path';
import type { PooledTrials } from '../../shared/results/runs/run';
import { spreadOf } from '../../shared/results/spread';
import { SummaryBuilder } from '../trial/summary';
import { RUN_FILES } from './folder';
import type { OpenRun } from './openRun';
import { readTrials } from './readTrials';
import { readSummary } from './summaryFile';

/** Computes statistics over the trials of several runs as one sample. @throws LabError `bad-file` */
export async function poolTrials(runs: readonly OpenRun[]): Promise<PooledTrials> {
  const { summary, downtimesMs } = await pooledDigest(runs.map(({ folder }) => folder));
  const unfinished = await unfinishedOf(runs);
  return {
    summary: unfinished === null ? summary : { ...summary, unfinished },
    spread: spreadOf(downtimesMs, summary.trials),
  };
}

/** Returns the total number of unfinished trials, or null if none of the runs was interrupted. */
async function unfinishedOf(runs: readonly OpenRun[]): Promise<number | null> {
  let total: number | null = null;
  for (const { folder, file } of runs) {
    const stored = await readSummary(folder, file.experiment.kind);
    if (typeof stored !== 'string' && stored.summary.unfinished !== undefined)
      total = (total ?? 0) + stored.summary.unfinished;
  }
  return total;
}

/** Builds one digest from the trials of all the given run folders. @throws LabError `bad-file` */
export async function pooledDigest(
  folders: readonly string[],
): Promise<ReturnType<SummaryBuilder['digest']>> {
  return (await summaryBuilderOf(folders)).digest(null);
}

/** Returns a summary builder that holds the trials of all the given run folders. @throws LabError `bad-file` */
export async function summaryBuilderOf(folders: readonly string[]): Promise<SummaryBuilder> {
  const builder = new SummaryBuilder();
  for (const folder of folders) {
    for await (const trials of readTrials(join(folder, RUN_FILES.trials))) {
      for (const trial of trials) builder.add(trial);
    }
  }
  return builder;
}
