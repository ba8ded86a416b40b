import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { LabError } from '../../shared/basics/errors';
import { locksIn, unlock } from '../basics/folderLock';
import { cannotWrite, isSystemError, isThere } from './folder';
import { openRun } from './openRun';
import { isBeingWritten, lockResult, type ResultKind } from './resultLock';

export const TRASH = '.trash';
/** How long a deleted run or sweep can be restored from the trash, ms. */
const KEPT_MS = 7 * 24 * 3_600_000;
const TOKEN = /^(?<name>[A-Za-z0-9][A-Za-z0-9._-]*)~(?<deletedMs>\d+)$/;

/**
 * Moves a run to the trash, where it is kept for a week.
 *
 * @returns the undo token for `restoreRun`
 * @throws LabError `no-such-run`, `busy` while the run is being measured, `io`
 */
export async function deleteRun(runsFolder: string, runId: string, nowMs = Date.now()): Promise<string> {
  await openRun(runsFolder, runId);
  return moveToTrash(runsFolder, runId, 'run', nowMs);
}

/** @throws LabError `no-such-run` if the run is no longer in the trash, `io` */
export async function restoreRun(runsFolder: string, undoToken: string): Promise<void> {
  await takeFromTrash(runsFolder, undoToken, 'run');
}

/** Serialises moves to the trash, so that a repeated deletion finds the folder gone instead of locked. */
let lastMove: Promise<unknown> = Promise.resolve();

/** Returns a deleted folder's name in the trash, which is also its undo token. */
export function trashTokenOf(name: string, deletedMs: number): string {
  return `${name}~${deletedMs}`;
}

/**
 * Moves the folder `name` from `parent` into the trash inside `parent`.
 *
 * @returns the undo token for `takeFromTrash`
 * @throws LabError `no-such-run` if another process deleted the folder first, `busy` if it is locked, `io`
 */
export async function moveToTrash(
  parent: string,
  name: string,
  kind: ResultKind,
  nowMs = Date.now(),
): Promise<string> {
  const [folder, trash] = [join(parent, name), join(parent, TRASH)];
  const move = lastMove.then(async () => {
    const lock = await lockResult(folder, kind);
    try {
      await mkdir(trash, { recursive: true });
      return await renamedInto(trash, folder, name, nowMs);
    } catch (error) {
      await unlock(lock);
      throw cannotWrite(folder, error);
    }
  });
  lastMove = move.catch(() => undefined);
  const undoToken = await move;
  // Remove the lock files that moved with the folder: ours, and those of processes that were trying to lock it.
  for (const { path } of await locksIn(join(trash, undoToken)).catch(() => [])) await unlock(path);
  // Ignore failures to empty the trash: the next deletion retries.
  await emptyTrash(parent, nowMs).catch(() => undefined);
  return undoToken;
}

/** Moves a folder into the trash and returns its undo token. On a name collision, adds 1 ms to the token's time. */
async function renamedInto(trash: string, folder: string, name: string, nowMs: number): Promise<string> {
  for (let deletedMs = nowMs; ; deletedMs += 1) {
    const undoToken = trashTokenOf(name, deletedMs);
    // Check first, because Windows gives the same error for an existing name as for a folder in use.
    if (await isThere(join(trash, undoToken))) continue;
    try {
      await renameFile(folder, join(trash, undoToken));
      return undoToken;
    } catch (error) {
      if (!isSystemError(error, 'ENOTEMPTY') && !isSystemError(error, 'EEXIST')) throw error;
    }
  }
}

/** @throws LabError `no-such-run` when the folder is no longer in the trash, `io` */
export async function takeFromTrash(parent: string, undoToken: string, kind: ResultKind): Promise<void> {
  const name = TOKEN.exec(undoToken)?.groups?.['name'];
  const gone = new LabError(
    'no-such-run',
    `That ${kind} is not in the trash, which is emptied after a week.`,
  );
  if (name === undefined) throw gone;
  try {
    await renameFile(join(parent, TRASH, undoToken), join(parent, name));
  } catch (error) {
    throw isSystemError(error, 'ENOENT') ? gone : cannotWrite(parent, error);
  }
}

/** Permanently removes trash older than a week. Keeps locked folders, such as that of a suspended import. */
export async function emptyTrash(runsFolder: string, nowMs = Date.now()): Promise<void> {
  const names = await readdir(join(runsFolder, TRASH)).catch(() => []);
  const old = names.filter((name) => {
    const deletedMs = TOKEN.exec(name)?.groups?.['deletedMs'];
    return deletedMs !== undefined && nowMs - Number(deletedMs) > KEPT_MS;
  });
  await Promise.all(
    old.map(async (name) => {
      const folder = join(runsFolder, TRASH, name);
      if (!(await isBeingWritten(folder))) await removePath(folder);
    }),
  );
}
