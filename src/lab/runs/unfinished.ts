import { mkdir, rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { renameFile } from '../../node/storage/busyFiles';
import { LabError } from '../../shared/basics/errors';
import { unlock } from '../basics/folderLock';
import { removeRunFolder, runIdOf, TRASH, type NewRunFolder } from './folder';
import { cannotWrite, isThere, madeFresh } from './fileCalls';
import { lockResult } from './resultLock';
import { trashTokenOf } from './trashEntries';

/** A run folder that is hidden from the run list until `finish` is called. */
export interface UnfinishedRun extends NewRunFolder {
  /** Moves the finished run into the runs folder. @throws LabError `io` */
  finish(): Promise<void>;
  /** Removes the run, even after `finish`. */
  discard(): Promise<void>;
}

/**
 * Creates the folder for a run that must not be listed until it is complete. The folder starts in the trash, so that
 * the leftovers of a killed process are removed when the trash is emptied.
 *
 * @throws LabError `io`
 */
export async function beginUnfinished(
  runsFolder: string,
  startedAt: Date,
  name: string,
): Promise<UnfinishedRun> {
  const trash = join(runsFolder, TRASH);
  const wanted = runIdOf(startedAt, name);
  // Truncate to the second, as run ids do, so that equal ids collide in the trash and one is renumbered.
  const second = new Date(startedAt).setMilliseconds(0);
  try {
    await mkdir(trash, { recursive: true });
    for (let copy = 1; ; copy++) {
      const runId = copy === 1 ? wanted : `${wanted}-${copy}`;
      const folder = join(trash, trashTokenOf(runId, second));
      const finished = join(runsFolder, runId);
      if ((await isThere(finished)) || !(await madeFresh(folder))) continue;
      const lock = await lockResult(folder, 'run');
      let isFinished = false;
      return {
        runId,
        folder,
        async finish() {
          await renameFile(folder, finished).catch((error: unknown) => {
            throw cannotWrite(runsFolder, error);
          });
          isFinished = true;
          await unlock(join(finished, basename(lock)));
          await removeIfEmpty(trash);
        },
        async discard() {
          await removeRunFolder(isFinished ? finished : folder);
          await removeIfEmpty(trash);
        },
      };
    }
  } catch (error) {
    throw error instanceof LabError ? error : cannotWrite(runsFolder, error);
  }
}

async function removeIfEmpty(folder: string): Promise<void> {
  await rmdir(folder).catch(() => undefined);
}
