import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RUN_FILES, runIdOf } from '../src/lab/runs/folder';
import { formatJson } from '../src/lab/runs/jsonFile';
import type { OpenRun } from '../src/lab/runs/openRun';

const MAXIMA_MS = [300, 350, 400, 500, 600];
const OTHER_CLUSTERS = 49;
const YEAR_MS = 365 * 24 * 3_600_000;

/** Stores a run's results under other seeds, dates and settings. Every second copy is of the cluster on Live. */
export async function storeCopies(
  { folder, file }: OpenRun,
  runsFolder: string,
  copies: number,
): Promise<void> {
  for (let seed = 0; seed < copies; seed += 1) {
    const startedAt = new Date(Date.now() - (YEAR_MS * seed) / copies);
    const runId = runIdOf(startedAt, file.name);
    const cluster = {
      ...file.experiment.cluster,
      electionTimeoutMaxMs: MAXIMA_MS[seed % MAXIMA_MS.length],
      ...(seed % 2 === 1 && { latency: { kind: 'fixed', ms: 16 + (seed % OTHER_CLUSTERS) } }),
    };
    const copy = { ...file, runId, startedAt, seed, experiment: { ...file.experiment, seed, cluster } };
    await mkdir(join(runsFolder, runId), { recursive: true });
    await writeFile(join(runsFolder, runId, RUN_FILES.experiment), formatJson(copy));
    for (const name of [RUN_FILES.trials, RUN_FILES.summary])
      await copyFile(join(folder, name), join(runsFolder, runId, name));
  }
}
