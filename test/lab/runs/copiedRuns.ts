import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIdOf } from '../../../src/lab/runs/folder';

export const AMONG_OTHERS = join(import.meta.dirname, '../../fixtures/runs/among-other-folders');
const SOURCE = join(AMONG_OTHERS, '2027-01-02T00-42-11Z-long-range');

/** Stores a measured run again as "copy N.", with that seed and N hours older. Returns the copy's id. */
export function copyRun(runsFolder: string, number: number, cluster = {}): string {
  const file = JSON.parse(readFileSync(join(SOURCE, 'experiment.json'), 'utf8'));
  const startedAt = new Date(Date.UTC(2026, 11, 1) - number * 3_600_000);
  const own = { name: `copy ${number}.`, seed: number };
  const runId = runIdOf(startedAt, own.name);
  const experiment = { ...file.experiment, ...own, cluster: { ...file.experiment.cluster, ...cluster } };
  cpSync(SOURCE, join(runsFolder, runId), { recursive: true });
  writeFileSync(
    join(runsFolder, runId, 'experiment.json'),
    JSON.stringify({ ...file, ...own, runId, startedAt, experiment }),
  );
  return runId;
}
