import { statfs } from 'node:fs/promises';
import { removePath } from '../../node/storage/busyFiles';
import type { Durability } from '../../shared/cluster/settings';

/** Linux's magic numbers of tmpfs and ramfs. */
const IN_MEMORY = new Set([0x01021994, 0x858458f6]);

export async function isInMemory(folder: string): Promise<boolean> {
  const info = process.platform === 'linux' ? await statfs(folder).catch(() => null) : null;
  return info !== null && IN_MEMORY.has(info.type);
}

/** Null where the nodes' syncs reach a disk, or are not asked for. */
export async function memoryFolderWarning(folder: string, durability: Durability): Promise<string | null> {
  if (durability !== 'fsync' || !(await isInMemory(folder))) return null;
  return `The nodes' logs are on a tmpfs, where fsync takes no time, so elections and commits are faster than on a disk: ${folder}`;
}

/** Deletes the logs of clusters that have ended. A folder that cannot be deleted is left: results matter more. */
export async function removeDataFolder(folder: string): Promise<void> {
  await removePath(folder).catch(() => undefined);
}
