import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { LabError } from '../../shared/basics/errors';
import { locksIn, unlock } from '../basics/folderLock';
import { cannotWrite, isSystemError, isThere } from './folder';
import { openRun } from './openRun';
import { isBeingWritten, lockResult, type ResultKind } from './resultLock';

/** Beside the runs, or the sweeps. */
export const TRASH = '.trash';
/** What was deleted can be taken back for so long. */
const KEPT_MS = 7 * 24 * 3_600_000;
const TOKEN = /^(?<name>[A-Za-z0-9][A-Za-z0-9._-]*)~(?<deletedMs>\d+)$/;

/**
 * Moves a run to the trash, a folder beside the runs that is emptied of what was deleted more than a week ago.
 *
 * @returns what `restoreRun` takes
 * @throws LabError `no-such-run`, `busy` while the run is being measured, `io`
 */
export async function deleteRun(runsFolder: string, runId: string, nowMs = Date.now()): Promise<string> {
  await openRun(runsFolder, runId);
  return moveToTrash(runsFolder, runId, 'run', nowMs);
}

/**
 * Takes a run back from the trash.
 *
 * @throws LabError `no-such-run` when it is not there any more, `io`
 */
export async function restoreRun(runsFolder: string, undoToken: string): Promise<void> {
  await takeFromTrash(runsFolder, undoToken, 'run');
}

/** Moves take turns, so that a repeated deletion finds the folder gone instead of locked. */
let lastMove: Promise<unknown> = Promise.resolve();

/** What a folder is called in the trash. */
export function trashTokenOf(name: string, deletedMs: number): string {
  return `${name}~${deletedMs}`;
}

/**
 * Moves a folder into the trash of the one that it is in.
 *
 * @returns what `takeFromTrash` takes
 * @throws LabError `no-such-run` when another process was faster, `busy` if the folder is locked, `io`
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
  // The lock has moved with the folder, as has the file of any lab that tried to lock at that moment.
  for (const { path } of await locksIn(join(trash, undoToken)).catch(() => [])) await unlock(path);
  // What cannot be removed for good now is tried again with the next deletion.
  await emptyTrash(parent, nowMs).catch(() => undefined);
  return undoToken;
}

/** Of two of one name that are deleted in the same millisecond, the second counts as deleted in the next. */
async function renamedInto(trash: string, folder: string, name: string, nowMs: number): Promise<string> {
  for (let deletedMs = nowMs; ; deletedMs += 1) {
    const undoToken = trashTokenOf(name, deletedMs);
    // Windows reports a name that is taken as it does a folder that is in use.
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

/** Removes for good what was deleted more than a week ago. An import that was suspended for that long is kept. */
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
