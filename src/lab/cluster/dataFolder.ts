import { randomBytes } from 'node:crypto';
import { mkdir, readdir, rmdir, statfs } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import type { Durability } from '../../shared/cluster/settings';
import { isHeld, lockFolder, locksIn } from '../basics/folderLock';
import { isPidInUse } from '../basics/processIdentity';
import { makeSubfolder } from '../basics/subfolder';
import { guardFolder } from './pauseGuard';

/** Name of the subfolder of a run or sweep that holds the nodes' data folders. */
export const NODES_FOLDER = 'nodes';
/** Name of a data folder: the lab's pid and a random six-character suffix. */
const DATA_FOLDER = /^raft-lab-(\d+)-[A-Za-z\d]{6}$/;
/** Functions that cancel the clean-up process of each data folder that this process owns, by path. */
const guards = new Map<string, () => void>();

/** Linux's magic numbers of tmpfs and ramfs. */
const IN_MEMORY = new Set([0x01021994, 0x858458f6]);

export function isDataFolderName(name: string): boolean {
  return DATA_FOLDER.test(name);
}

export async function isInMemory(folder: string): Promise<boolean> {
  const info = process.platform === 'linux' ? await statfs(folder).catch(() => null) : null;
  return info !== null && IN_MEMORY.has(info.type);
}

/** Returns a warning if durability is `fsync` but the folder is on an in-memory file system; otherwise null. */
export async function memoryFolderWarning(folder: string, durability: Durability): Promise<string | null> {
  if (durability !== 'fsync' || !(await isInMemory(folder))) return null;
  return `The nodes' logs are on a tmpfs, where fsync takes no time, so elections and commits are faster than on a disk: ${folder}`;
}

/**
 * Creates and locks a folder for node data. If the lab is killed, a guard process or the next lab deletes the folder.
 *
 * @param parent an existing folder, or the `NODES_FOLDER` of a result
 * @throws the file system's error
 */
export async function makeDataFolderIn(parent: string): Promise<string> {
  const folder = resolve(parent, `raft-lab-${process.pid}-${randomBytes(3).toString('hex')}`);
  const nodes = nodesFolderOf(folder);
  if (nodes !== undefined) await makeSubfolder(nodes, 0);
  await mkdir(folder, { recursive: nodes !== undefined, mode: 0o700 });
  try {
    await lockFolder(folder);
    guards.set(folder, guardFolder(folder, nodes));
    await removeAbandonedIn(parent);
  } catch (error) {
    await removeDataFolder(folder);
    throw error;
  }
  return folder;
}

/** Deletes the data folders in `parent` whose lab processes have exited. */
export async function removeAbandonedIn(parent: string): Promise<void> {
  for (const name of await readdir(parent).catch(() => [])) {
    const pid = DATA_FOLDER.exec(name)?.[1];
    if (pid === undefined) continue;
    const locks = await locksIn(join(parent, name)).catch(() => null);
    // Fall back on the pid if there is no lock yet: the folder may just have been created.
    const isInUse = locks === null || (locks.length === 0 ? isPidInUse(Number(pid)) : locks.some(isHeld));
    if (!isInUse) await removeDataFolder(join(parent, name));
  }
}

/** Deletes a data folder with its nodes' logs. Ignores failures, so that clean-up cannot fail a run. */
export async function removeDataFolder(folder: string): Promise<void> {
  await removePath(folder).catch(() => undefined);
  guards.get(folder)?.();
  guards.delete(folder);
  const nodes = nodesFolderOf(folder);
  if (nodes !== undefined) await rmdir(nodes).catch(() => undefined);
}

function nodesFolderOf(dataFolder: string): string | undefined {
  return basename(dirname(dataFolder)) === NODES_FOLDER ? dirname(dataFolder) : undefined;
}
