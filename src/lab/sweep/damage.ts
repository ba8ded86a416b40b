import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { count, plural } from '../../shared/basics/format';
import { experimentSchema } from '../../shared/experiment/experiment';
import type { SweepInfo } from '../../shared/sweep/sweepData';
import { fewAtOnce } from '../runs/fewAtOnce';
import { RUN_FILES, nameIn } from '../runs/folder';
import { listRuns } from '../runs/library';
import { CELLS_FOLDER, noSuchSweep, SWEEP_FILES, sweepFolderOf } from './sweepFiles';

/** A sweep's entry in the library, without the user's tags, note and pin. */
type SweepState = Omit<SweepInfo, 'tags' | 'note' | 'pinned'>;

/** Returns the total size of all cells' trials.csv files. If a complete sweep's total changes, trials may be lost. */
export async function bytesOfTrials(folder: string): Promise<number> {
  const cells = join(folder, CELLS_FOLDER);
  const names = await readdir(cells).catch(() => []);
  const sizes = await fewAtOnce(names, (name) =>
    stat(join(cells, name, RUN_FILES.trials)).then(
      ({ size }) => size,
      () => 0,
    ),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

/**
 * Describes a sweep whose sweep.json is lost. Its axes are then unknown, but its cells remain readable as runs.
 *
 * @throws LabError `no-such-run` if the folder has no sweep files
 */
export async function sweepWithoutFile(sweepsFolder: string, sweepId: string): Promise<SweepState> {
  const folder = sweepFolderOf(sweepsFolder, sweepId);
  const files = [SWEEP_FILES.sweep, SWEEP_FILES.progress, CELLS_FOLDER];
  const dates = await Promise.all(
    files.map((file) =>
      stat(join(folder, file)).then(
        ({ mtime }) => mtime.toISOString(),
        () => null,
      ),
    ),
  );
  const cellsFolder = join(folder, CELLS_FOLDER);
  const cells = await listRuns(cellsFolder);
  const startedAt = cells.at(-1)?.startedAt ?? dates.find((date) => date !== null);
  if (startedAt === undefined) throw noSuchSweep(sweepsFolder, sweepId);
  const base = cells[0]?.experiment ?? experimentSchema.parse({});
  const trialsDone = cells.reduce((sum, { summary }) => sum + (summary?.trials ?? 0), 0);
  const left =
    cells.length === 0
      ? 'no trial is left'
      : `${plural(cells.length, 'cell')} with ${plural(trialsDone, 'trial')} are left, each a run in ${cellsFolder}`;
  return {
    sweepId,
    name: nameIn(sweepId),
    startedAt,
    sweep: { name: sweepId, base, axes: [], stop: { trials: base.trials }, heartbeat: 'fixed' },
    complete: false,
    cells: cells.length,
    cellsDone: 0,
    cellsFailed: 0,
    trialsDone,
    damage: `sweep.json is lost, so the varied settings are unknown: ${left}.`,
  };
}

/** Formats the warning for a sweep that has lost trials, such as `3500 of 3600 trials are left`. */
export function lostTrials(left: number, were: number): string {
  return `${count(left)} of ${plural(were, 'trial')} are left. Resume the sweep to measure the others.`;
}
