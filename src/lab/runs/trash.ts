import { lstatSync } from 'node:fs';
import { mkdir, readdir, rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { LabError, messageOf } from '../../shared/basics/errors';
import { isLockName, locksIn, unlock } from '../basics/folderLock';
import { inSlices } from '../basics/inSlices';
import { cannotWrite, isFolderName, isSystemError, isThere, TRASH, withSuffix } from './folder';
import { requireRun } from './library';
import { contentsOf, isFolderMetadata, type Contents } from './ownFiles';
import { isBeingWritten, lockResult, requireUnlocked, type ResultKind } from './resultLock';

/** This file deletes runs and sweeps. Only the files that `contentsOf` names as the lab's are moved or erased. */

/** How long a deleted run or sweep can be restored from the trash, ms. */
const KEPT_MS = 7 * 24 * 3_600_000;
/** Shortest interval between searches for expired trash, so that deleting many runs searches only once, ms. */
const SEARCH_EVERY_MS = 60_000;
const TOKEN = /^(?<name>.+)~(?<deletedMs>\d{1,15})$/s;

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

let lastChange: Promise<unknown> = Promise.resolve();

/** Serialises changes of the trash: a repeated deletion finds its folder gone, and no half-erased run is restored. */
function inTurn<T>(change: () => Promise<T>): Promise<T> {
  const changed = lastChange.then(change);
  lastChange = changed.catch(() => undefined);
  return changed;
}

/** Returns a deleted folder's name in the trash, which is also its undo token. */
export function trashTokenOf(name: string, deletedMs: number): string {
  return withSuffix(name, `~${deletedMs}`);
}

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
  return inTurn(async () => {
    const lock = await lockResult(folder, kind);
    try {
      await mkdir(trash, { recursive: true });
      const undoToken = await freeToken(trash, name, nowMs);
      const target = join(trash, undoToken);
      const contents = contentsOf(folder, kind);
      await (contents.others.length === 0 ? renameFile(folder, target) : moveOwn(contents, folder, target));
      // Remove the lock files that moved with the folder: ours, and those of processes that were trying to lock it.
      for (const { path } of await locksIn(target).catch(() => [])) await unlock(path);
      return undoToken;
    } catch (error) {
      throw cannotWrite(folder, error);
    } finally {
      await unlock(lock);
    }
  });
}

async function freeToken(trash: string, name: string, nowMs: number): Promise<string> {
  let deletedMs = nowMs;
  while (await isThere(join(trash, trashTokenOf(name, deletedMs)))) deletedMs += 1;
  return trashTokenOf(name, deletedMs);
}

/** Moves all of the lab's files from one folder to another, or none of them. Never replaces a file. */
async function moveOwn({ own, folders }: Contents, from: string, to: string): Promise<void> {
  const moved: string[] = [];
  try {
    for (const folder of folders) await mkdir(join(to, folder), { recursive: true });
    for (const file of own.filter((path) => !isLockName(basename(path)))) {
      if (await isThere(join(to, file))) throw new Error(`${join(to, file)} already exists`);
      await renameFile(join(from, file), join(to, file));
      moved.push(file);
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

/** @throws LabError `no-such-run` when the folder is no longer in the trash, `io` */
export async function takeFromTrash(parent: string, undoToken: string, kind: ResultKind): Promise<void> {
  const name = TOKEN.exec(undoToken)?.groups?.['name'];
  const gone = new LabError('no-such-run', `That ${kind} is not in the trash, which has been emptied.`);
  if (name === undefined || !isFolderName(name)) throw gone;
  const [from, to] = [join(parent, TRASH, undoToken), join(parent, name)];
  await inTurn(async () =>
    (await isThere(to)) ? moveOwn(contentsOf(from, kind, name), from, to) : renameFile(from, to),
  ).catch((error: unknown) => {
    throw isSystemError(error, 'ENOENT') ? gone : cannotWrite(parent, error);
  });
}

/** Erases a run or sweep without the trash, and so needs no free space. @throws LabError `busy`, `io` */
export async function eraseResult(folder: string, kind: ResultKind): Promise<void> {
  await requireUnlocked(folder, kind);
  await inTurn(() => eraseOwn(folder, contentsOf(folder, kind)));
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
    await inTurn(async () => eraseOwn(trashed.folder, await erasableIn(trashed, kind))).catch(
      (error: unknown) => failures.push(error),
    );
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

interface Trashed {
  readonly folder: string;
  /** The folder's name before its deletion. */
  readonly name: string;
  readonly deletedMs: number;
}

/** Skips entries that are not named by an undo token, because other programs also use a folder named `.trash`. */
async function trashedIn(parent: string): Promise<Trashed[]> {
  const tokens = await readdir(join(parent, TRASH)).catch(() => []);
  return tokens.flatMap((token) => {
    const { name, deletedMs } = TOKEN.exec(token)?.groups ?? {};
    return name === undefined
      ? []
      : { folder: join(parent, TRASH, token), name, deletedMs: Number(deletedMs) };
  });
}

/** Finds nothing to erase in a folder that cannot be read, or that an import is still writing. */
async function erasableIn({ folder, name }: Trashed, kind: ResultKind): Promise<Contents> {
  try {
    const contents = contentsOf(folder, kind, name);
    const isInUse = contents.own.some(isLockName) && (await isBeingWritten(folder));
    return isInUse ? { own: [], folders: [], others: [] } : contents;
  } catch (error) {
    return { own: [], folders: [], others: isSystemError(error, 'ENOENT') ? [] : [''] };
  }
}
