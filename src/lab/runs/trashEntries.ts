import { readdir, readlink, realpath } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { isLockName } from '../basics/folderLock';
import { isFolderName, TRASH, withSuffix } from './folder';
import { isSystemError, isThere } from './fileCalls';
import { contentsOf, type Contents } from './ownFiles';
import { isResult } from './recognise';
import { isBeingWritten, type ResultKind } from './resultLock';

const TOKEN = /^(?<name>.+)~(?<deletedMs>\d{1,15})$/s;

/** A folder or link in the trash. */
export interface TrashEntry {
  readonly undoToken: string;
  readonly folder: string;
  /** The folder's name before its deletion. */
  readonly name: string;
  readonly deletedMs: number;
}

/** Returns a deleted folder's name in the trash, which is also its undo token. */
export function trashTokenOf(name: string, deletedMs: number): string {
  return withSuffix(name, `~${deletedMs}`);
}

/** Parses an undo token for the trash inside `parent`. Returns null for any other text. */
export function trashEntryOf(parent: string, undoToken: string): TrashEntry | null {
  const { name, deletedMs } = TOKEN.exec(undoToken)?.groups ?? {};
  if (name === undefined || !isFolderName(name)) return null;
  return { undoToken, folder: join(parent, TRASH, undoToken), name, deletedMs: Number(deletedMs) };
}

/** Skips entries that are not named by an undo token, because other programs also use a folder named `.trash`. */
export async function trashedIn(parent: string): Promise<TrashEntry[]> {
  const tokens = await readdir(join(parent, TRASH)).catch(() => []);
  return tokens.flatMap((token) => trashEntryOf(parent, token) ?? []);
}

/** Returns the path to which a link led before it moved to the trash, or null if the entry is no link. */
export async function linkTargetOf({ folder }: TrashEntry): Promise<string | null> {
  const link = await readlink(folder).catch(() => null);
  return link === null ? null : resolve(await realpath(dirname(dirname(folder))), link);
}

/** Finds nothing to erase in a folder that cannot be read, or that an import is still writing. */
export async function erasableIn(entry: TrashEntry, kind: ResultKind): Promise<Contents> {
  const { folder, name } = entry;
  try {
    const target = await linkTargetOf(entry);
    // A link's result may have been deleted too.
    if (target !== null && (isResult(target, kind, name) || !(await isThere(target))))
      return { own: [''], folders: [], others: [] };
    const contents = contentsOf(folder, kind, name);
    const isInUse = contents.own.some(isLockName) && (await isBeingWritten(folder));
    return isInUse ? { own: [], folders: [], others: [] } : contents;
  } catch (error) {
    return { own: [], folders: [], others: isSystemError(error, 'ENOENT') ? [] : [''] };
  }
}
