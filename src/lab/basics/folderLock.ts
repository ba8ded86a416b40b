import { randomBytes, randomInt } from 'node:crypto';
import { readdir, readFile, realpath, stat, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { removePath } from '../../node/storage/busyFiles';
import { livenessOf, ownIdentity, type Liveness } from './processIdentity';

/**
 * Name of a lock file. A process locks a folder by creating such a file, and holds the lock if it then finds no file of
 * another live process. Names are never reused, so deleting a stale lock cannot delete a new one. The name identifies
 * the owner, so a lock is valid even if a crash or a full disk left it empty. The file's lines are the host name and
 * the folder's inode and path.
 */
const LOCK_NAME = /^([1-9]\d*)-(\d+)-([\da-f]+)-([\da-f]+)-([\da-f]+)-[\da-f]+(?:-([\da-f]+))?\.(lock|edit)$/;
const MAX_BACKOFF_MS = 50;

/** Two independent kinds of lock: `lock` is held while a folder is in use, and `edit` while a small file is changed. */
type Purpose = 'lock' | 'edit';

export interface FolderLock {
  readonly path: string;
  readonly pid: number;
  /** Host name of the lock's owner, or empty if unknown. */
  readonly host: string;
  /** Whether the owning process is alive. Also `ended` for a lock that was copied with its folder on this machine. */
  readonly owner: Liveness;
}

export function isLockName(name: string): boolean {
  return LOCK_NAME.test(name);
}

export function isHeld({ owner }: FolderLock): boolean {
  return owner !== 'ended';
}

/** Lists a folder's locks of one kind, including stale ones. @throws the file system's error */
export async function locksIn(folder: string, purpose: Purpose = 'lock'): Promise<FolderLock[]> {
  const locks: FolderLock[] = [];
  for (const name of await readdir(folder)) {
    const [, pid, started, machine = '', boot = '', namespace = '', hardware = '', ending] =
      LOCK_NAME.exec(name) ?? [];
    if (ending !== purpose) continue;
    const path = join(folder, name);
    const identity = { pid: Number(pid), started: Number(started), machine, hardware, boot, namespace };
    const [host = '', ...place] = (await readFile(path, 'utf8').catch(() => '')).split('\n');
    const owner = await livenessOf(identity);
    // A lock is a copy only if both inode and path differ: a move changes the path, and some file systems change
    // inodes. Only local owners are checked, as another machine may see both differently.
    const isCopy =
      owner === 'running' &&
      place.length === 3 &&
      (await placeOf(folder)).every((part, i) => part !== place[i]);
    locks.push({ path, pid: identity.pid, host, owner: isCopy ? 'ended' : owner });
  }
  return locks;
}

/**
 * Locks a folder and deletes its stale locks. Leaves a folder that is already locked unchanged.
 *
 * @returns the path of the new lock file, which is released by deleting it, or else the conflicting lock
 * @throws the file system's error
 */
export async function lockFolder(folder: string, purpose: Purpose = 'lock'): Promise<string | FolderLock> {
  const { pid, started, machine, hardware, boot, namespace } = await ownIdentity();
  for (;;) {
    const held = (await locksIn(folder, purpose)).find(isHeld);
    if (held !== undefined) return held;
    const unique = randomBytes(4).toString('hex');
    const name = [
      pid,
      started,
      machine,
      boot,
      namespace,
      unique,
      ...(hardware === '' ? [] : [hardware]),
    ].join('-');
    const path = join(folder, `${name}.${purpose}`);
    try {
      await writeFile(path, '', { flag: 'wx' });
      // Ignore a failed write of the lock's content: a run or sweep on a full disk must still be deletable.
      await writeFile(path, [hostname(), ...(await placeOf(folder)), ''].join('\n')).catch(() => undefined);
      const others = (await locksIn(folder, purpose)).filter((lock) => lock.path !== path);
      if (!others.some(isHeld)) {
        await Promise.all(others.map((stale) => unlock(stale.path)));
        return path;
      }
    } catch (error) {
      await unlock(path);
      throw error;
    }
    // Two processes tried simultaneously and may have seen each other's lock. Back off and retry.
    await removePath(path);
    await sleep(randomInt(MAX_BACKOFF_MS));
  }
}

/** Deletes a lock file, ignoring errors. A lock that remains becomes stale when its process ends. */
export async function unlock(path: string): Promise<void> {
  await removePath(path).catch(() => undefined);
}

async function placeOf(folder: string): Promise<string[]> {
  return [`${(await stat(folder, { bigint: true })).ino}`, await realpath(folder)];
}
