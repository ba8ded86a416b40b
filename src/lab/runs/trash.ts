import { lstatSync } from 'node:fs';
import { mkdir, readdir, realpath, rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { LabError, messageOf } from '../../shared/basics/errors';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { isLockName, locksIn, unlock } from '../basics/folderLock';
import { inSlices } from '../basics/inSlices';
import { TRASH, withSuffix } from './folder';
import { cannotWrite, isSystemError } from './fileCalls';
import { requireRun } from './library';
import { contentsOf, isFolderMetadata, type Contents } from './ownFiles';
import { isResult } from './recognise';
import { lockResult, requireUnlocked, type ResultKind } from './resultLock';
import { erasableIn, trashedIn, trashEntryOf, trashTokenOf, type TrashEntry } from './trashEntries';

/** This file deletes runs and sweeps. Only the files that `contentsOf` names as the lab's are moved or erased. */

/** How long a deleted run or sweep can be restored from the trash, ms. */
const KEPT_MS = 7 * 24 * 3_600_000;
/** Shortest interval between searches for expired trash, so that deleting many runs searches only once, ms. */
const SEARCH_EVERY_MS = 60_000;

/**
 * Moves a run to the trash, where it is kept for a week.
 *
 * @returns the undo token for `restoreRun`
 * @throws LabError `no-such-run`, `busy` while the run is being measured, `io`
 */
export async function deleteRun(runsFolder: string, runId: string, nowMs = Date.now()): Promise<string> {
  requireRun(runsFolder, runId);
  return moveToTrash(runsFolder, runId, 'run', nowMs);
}

/** @throws LabError `no-such-run` if the run is no longer in the trash, `io` */
export async function restoreRun(runsFolder: string, undoToken: string): Promise<void> {
  await takeFromTrash(runsFolder, undoToken, 'run');
}

/** Serialises changes of the trash: a repeated deletion finds its folder gone, and no half-erased run is restored. */
const changes = new SerialQueue();

/** The time of the last search for expired trash, by folder of results. */
const searchedMs = new Map<string, number>();

/**
 * Moves the result `name` from `parent` into the trash inside `parent`. Other files in its folder stay in place.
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
  if (Math.abs(nowMs - (searchedMs.get(parent) ?? -Infinity)) > SEARCH_EVERY_MS) {
    searchedMs.set(parent, nowMs);
    // Ignore a failure to erase expired trash: a later deletion retries.
    await emptyTrash(parent, kind, nowMs - KEPT_MS).catch(() => undefined);
  }
  return changes.run(async () => {
    let lock = await lockResult(folder, kind);
    try {
      // If the folder is a link, the lock stays behind in the link's target.
      lock = await realpath(lock);
      await mkdir(trash, { recursive: true });
      const undoToken = freeToken(trash, name, nowMs);
      const target = join(trash, undoToken);
      const contents = contentsOf(folder, kind);
      await (contents.others.length === 0 ? renameFile(folder, target) : moveOwn(contents, folder, target));
      // Remove the lock files that moved with the folder: ours, and those of processes that were trying to lock it.
      const movedLocks = isRealFolder(target) ? await locksIn(target).catch(() => []) : [];
      for (const { path } of movedLocks) await unlock(path);
      return undoToken;
    } catch (error) {
      throw cannotWrite(folder, error);
    } finally {
      await unlock(lock);
    }
  });
}

/** Whether anything has this path, even a broken link. */
const isTaken = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
const isRealFolder = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

function freeToken(trash: string, name: string, nowMs: number): string {
  let deletedMs = nowMs;
  while (isTaken(join(trash, trashTokenOf(name, deletedMs)))) deletedMs += 1;
  return trashTokenOf(name, deletedMs);
}

/** Moves all of the lab's files from one folder to another, or none of them. Never replaces a file. */
async function moveOwn({ own, folders }: Contents, from: string, to: string): Promise<void> {
  const moved: string[] = [];
  try {
    for (const folder of folders) await mkdir(join(to, folder), { recursive: true });
    for (const file of own.filter((path) => !isLockName(basename(path)))) {
      if (isTaken(join(to, file))) throw new Error(`${join(to, file)} already exists`);
      try {
        await renameFile(join(from, file), join(to, file));
        moved.push(file);
      } catch (error) {
        // The guard of a killed lab may have removed a file of its nodes since the folder was listed.
        if (isTaken(join(from, file))) throw error;
      }
    }
  } catch (error) {
    for (const file of moved) await renameFile(join(to, file), join(from, file));
    await removeEmpty(to, folders);
    throw error;
  }
  await removeEmpty(from, folders);
}

async function removeEmpty(root: string, folders: readonly string[]): Promise<void> {
  for (const folder of folders) await removeIfEmpty(join(root, folder)).catch(() => undefined);
}

async function removeIfEmpty(folder: string): Promise<void> {
  const entries = await readdir(folder, { withFileTypes: true });
  if (!entries.every(isFolderMetadata)) return;
  for (const { name } of entries) await removePath(join(folder, name));
  await rmdir(folder);
}

/**
 * Restores a result under its former name or, if that is taken, as `name (2)`.
 *
 * @throws LabError `no-such-run` when the folder is no longer in the trash, `io`
 */
export async function takeFromTrash(parent: string, undoToken: string, kind: ResultKind): Promise<void> {
  const entry = trashEntryOf(parent, undoToken);
  const gone = new LabError(
    'no-such-run',
    `That ${kind} is not in the trash: it has been restored or erased.`,
  );
  if (entry === null) throw gone;
  await changes
    .run(() => moveBack(parent, entry, kind))
    .catch((error: unknown) => {
      throw isSystemError(error, 'ENOENT') ? gone : cannotWrite(parent, error);
    });
}

async function moveBack(parent: string, { folder, name }: TrashEntry, kind: ResultKind): Promise<void> {
  let place = join(parent, name);
  // A result rejoins the user's files that stayed behind, but never mixes with another result.
  if (isRealFolder(folder) && isRealFolder(place) && !isResult(place, kind)) {
    const contents = contentsOf(folder, kind, name);
    if (!contents.own.some((file) => isTaken(join(place, file)))) return moveOwn(contents, folder, place);
  }
  for (let copy = 2; isTaken(place); copy++) place = join(parent, withSuffix(name, ` (${copy})`));
  return renameFile(folder, place);
}

/** Erases a run or sweep without the trash, and so needs no free space. @throws LabError `busy`, `io` */
export async function eraseResult(folder: string, kind: ResultKind): Promise<void> {
  await requireUnlocked(folder, kind);
  await changes.run(() => eraseOwn(folder, contentsOf(folder, kind)));
}

async function eraseOwn(folder: string, { own, folders }: Contents): Promise<void> {
  try {
    for (const file of own) await removePath(join(folder, file));
  } catch (cause) {
    throw new LabError('io', `Cannot erase ${folder} (${messageOf(cause)}).`, { cause });
  }
  await removeEmpty(folder, folders);
}

/**
 * Erases the results in the trash of `parent` that were deleted before a time.
 *
 * @throws LabError `io` for the first result that cannot be erased, after erasing the others
 */
export async function emptyTrash(parent: string, kind: ResultKind, beforeMs = Infinity): Promise<void> {
  const due = (await trashedIn(parent)).filter(({ deletedMs }) => deletedMs < beforeMs);
  const failures: unknown[] = [];
  for (const trashed of due) {
    await changes
      .run(async () => eraseOwn(trashed.folder, await erasableIn(trashed, kind)))
      .catch((error: unknown) => failures.push(error));
  }
  if (failures.length > 0) throw failures[0];
}

/** Describes what `emptyTrash` would erase, and the paths that it would keep. */
export async function trashOf(
  parent: string,
  kind: ResultKind,
): Promise<{ results: number; bytes: number; others: string[] }> {
  const total = { results: 0, bytes: 0, others: new Array<string>() };
  await inSlices(await trashedIn(parent), async (trashed) => {
    const { own, others } = await erasableIn(trashed, kind);
    if (own.length > 0) total.results += 1;
    for (const file of own)
      total.bytes += lstatSync(join(trashed.folder, file), { throwIfNoEntry: false })?.size ?? 0;
    for (const other of others) total.others.push(join(trashed.folder, other));
  });
  return total;
}
