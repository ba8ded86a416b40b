import { basename, dirname, join, resolve } from 'node:path';
import { RUN_FILES } from '../../lab/runs/folder';
import { openRun } from '../../lab/runs/openRun';
import { isResult } from '../../lab/runs/recognise';
import { SWEEP_FILES, sweepsFolderFor } from '../../lab/sweep/sweepFiles';
import { LabError } from '../../shared/basics/errors';
import { cleanUpAfterKilledLabs, defaultRunsFolder } from '../../service/folders';

/** A run or a sweep on disk. */
export interface Kept {
  readonly kind: 'run' | 'sweep';
  readonly folder: string;
}

/**
 * Returns the common parent folder of the runs to compare, and their ids.
 *
 * @throws LabError `bad-argument` if the runs are in different folders or `found` includes a sweep
 */
export function runsTogether(found: readonly Kept[]): { runsFolder: string; runIds: string[] } {
  const runsFolder = dirname(found[0]?.folder ?? '');
  if (found.some(({ kind, folder }) => kind === 'sweep' || dirname(folder) !== runsFolder)) {
    throw new LabError(
      'bad-argument',
      'Only runs from the same folder can be compared. A sweep is reported on its own.',
    );
  }
  return { runsFolder, runIds: found.map(({ folder }) => basename(folder)) };
}

/**
 * Finds a run or sweep by its folder path, or by its id in the runs or sweeps folder.
 *
 * @throws LabError `bad-argument` if there is no match
 */
export async function findKept(name: string, runs = defaultRunsFolder()): Promise<Kept> {
  const sweeps = sweepsFolderFor(runs);
  const places: readonly Kept[] = [resolve(name), join(runs, name), join(sweeps, name)].flatMap((folder) => [
    { kind: 'run', folder },
    { kind: 'sweep', folder },
  ]);
  const place =
    places.find(({ kind, folder }) => isResult(folder, kind)) ?? (await withExportedTrials(places));
  if (place !== undefined) {
    await cleanUpAfterKilledLabs(dirname(place.folder));
    return place;
  }
  throw new LabError(
    'bad-argument',
    `No run or sweep "${name}" was found, either as a folder or in ${runs} or ${sweeps}. Specify an id, or a folder that contains ${RUN_FILES.experiment} or ${SWEEP_FILES.sweep}.`,
  );
}

async function withExportedTrials(places: readonly Kept[]): Promise<Kept | undefined> {
  for (const place of places.filter(({ kind }) => kind === 'run')) {
    if ((await openRun(dirname(place.folder), basename(place.folder)).catch(() => null)) !== null)
      return place;
  }
  return undefined;
}
