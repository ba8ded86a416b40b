import { access } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { RUN_FILES } from '../../lab/runs/folder';
import { SWEEP_FILES, sweepsFolderFor } from '../../lab/sweep/sweepFiles';
import { LabError } from '../../shared/basics/errors';
import { cleanUpAfterKilledLabs, defaultRunsFolder } from '../../service/folders';

/** A run or a sweep on disk. */
export interface Kept {
  readonly kind: 'run' | 'sweep';
  readonly folder: string;
}

/**
 * The folder that runs are kept in together, and their ids there.
 *
 * @throws LabError `bad-argument`: only runs of one folder can be compared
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
 * Finds a run or a sweep by its folder, anywhere, or by its id in the lab's folder.
 *
 * @throws LabError `bad-argument`
 */
export async function findKept(name: string, runs = defaultRunsFolder()): Promise<Kept> {
  const sweeps = sweepsFolderFor(runs);
  const places: readonly Kept[] = [resolve(name), join(runs, name), join(sweeps, name)].flatMap((folder) => [
    { kind: 'run', folder },
    { kind: 'sweep', folder },
  ]);
  for (const place of places) {
    // A run without its experiment.json is damaged, and there.
    const files = place.kind === 'run' ? [RUN_FILES.experiment, RUN_FILES.trials] : [SWEEP_FILES.sweep];
    const found = files.map((file) => access(join(place.folder, file)));
    const isThere = await Promise.any(found).then(
      () => true,
      () => false,
    );
    if (!isThere) continue;
    await cleanUpAfterKilledLabs(dirname(place.folder));
    return place;
  }
  throw new LabError(
    'bad-argument',
    `No run or sweep "${name}" was found, either as a folder or in ${runs} or ${sweeps}. Specify an id, or a folder that contains ${RUN_FILES.experiment} or ${SWEEP_FILES.sweep}.`,
  );
}
