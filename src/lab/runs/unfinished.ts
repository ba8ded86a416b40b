import { mkdir, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { renameFile } from '../../node/storage/busyFiles';
import { LabError } from '../../shared/basics/errors';
import { unlock } from '../basics/folderLock';
import { cannotWrite, isThere, madeFresh, removeRunFolder, runIdOf, type NewRunFolder } from './folder';
import { lockResult } from './resultLock';
import { trashTokenOf, TRASH } from './trash';

/** A run's folder that no list shows until it is finished. */
export interface UnfinishedRun extends NewRunFolder {
  /** Puts it among the runs. @throws LabError `io` */
  finish(): Promise<void>;
  /** Removes it. */
  discard(): Promise<void>;
}

/**
 * Makes the folder of a run that is worth nothing until it is whole. It grows in the trash: what a killed lab leaves
 * there is thrown away with the rest.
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
  // Run ids know no milliseconds: two of one second must not get the same.
  const second = new Date(startedAt).setMilliseconds(0);
  try {
    await mkdir(trash, { recursive: true });
    for (let copy = 1; ; copy++) {
      const runId = copy === 1 ? wanted : `${wanted}-${copy}`;
      const folder = join(trash, trashTokenOf(runId, second));
      const finished = join(runsFolder, runId);
      if ((await isThere(finished)) || !(await madeFresh(folder))) continue;
      const lock = await lockResult(folder, 'run');
      return {
        runId,
        folder,
        async finish() {
          await unlock(lock);
          await renameFile(folder, finished).catch((error: unknown) => {
            throw cannotWrite(runsFolder, error);
          });
          await removeIfEmpty(trash);
        },
        async discard() {
          await removeRunFolder(folder);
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
