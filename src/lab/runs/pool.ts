import { basename, dirname, join } from 'node:path';
import type { PooledTrials } from '../../shared/results/runs/run';
import { spreadOf } from '../../shared/results/spread';
import { SummaryBuilder } from '../trial/summary';
import { distinctRuns, type CountedRun } from './copiedRuns';
import { fewAtOnce } from './fewAtOnce';
import { RUN_FILES } from './folder';
import { openRun, type OpenRun } from './openRun';
import { readTrials } from './readTrials';
import { readSummary } from './summaryFile';

/** Computes statistics over the distinct trials of several runs as one sample. @throws LabError `bad-file` */
export async function poolTrials(runs: readonly OpenRun[]): Promise<PooledTrials> {
  return poolDistinct((await distinctRuns(runs)).runs);
}

/** Pools runs like `poolTrials`, once their repeated trials are known. @throws LabError `bad-file` */
export async function poolDistinct(runs: readonly CountedRun[]): Promise<PooledTrials> {
  const { summary, downtimesMs } = (await builderOf(runs)).digest(null);
  const unfinished = await unfinishedOf(runs);
  return {
    summary: unfinished === null ? summary : { ...summary, unfinished },
    spread: spreadOf(downtimesMs, summary.trials),
  };
}

/** Returns the total number of unfinished trials, or null if none of the runs was interrupted. */
async function unfinishedOf(runs: readonly OpenRun[]): Promise<number | null> {
  let total: number | null = null;
  for (const { folder } of runs) {
    const stored = await readSummary(folder);
    if (typeof stored !== 'string' && stored.summary.unfinished !== undefined)
      total = (total ?? 0) + stored.summary.unfinished;
  }
  return total;
}

/** Builds one digest from the distinct trials of the given run folders. @throws LabError `bad-file` */
export async function pooledDigest(
  folders: readonly string[],
): Promise<ReturnType<SummaryBuilder['digest']>> {
  return (await summaryBuilderOf(folders)).digest(null);
}

/** Returns a summary builder that holds the distinct trials of the given run folders. @throws LabError `bad-file` */
export async function summaryBuilderOf(folders: readonly string[]): Promise<SummaryBuilder> {
  const runs = await fewAtOnce(folders, (folder) => openRun(dirname(folder), basename(folder)));
  return builderOf((await distinctRuns(runs)).runs);
}

async function builderOf(runs: readonly CountedRun[]): Promise<SummaryBuilder> {
  const builder = new SummaryBuilder();
  for (const { folder, repeated } of runs) {
    for await (const trials of readTrials(join(folder, RUN_FILES.trials))) {
      for (const trial of trials) if (!repeated.has(trial.trial)) builder.add(trial);
    }
  }
  return builder;
}
