import { close, constants, fsync, open, write } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import type { Durability } from '../../shared/cluster/settings';
import { renameFile } from './busyFiles';
import { temporaryPath } from './paths';

const openFile = promisify(open);
const closeFile = promisify(close);
const syncFile = promisify(fsync);
const writeFile = promisify(write);

/**
 * Replaces a file atomically, without blocking the thread. A later reader sees either the old or the new content in
 * full; with durability `fsync`, even after a power cut.
 * @param flag additional flags for opening the new file
 * @param closeOld closes the old file; called if the system cannot replace an open file
 * @returns the new file's descriptor, open for writing
 */
export async function replaceFile(
  path: string,
  content: readonly Buffer[],
  durability: Exclude<Durability, 'memory'>,
  flag = 0,
  closeOld?: () => Promise<void>,
): Promise<number> {
  const next = temporaryPath(path);
  const fd = await openFile(next, constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC | flag, 0o600);
  try {
    let position = 0;
    for (const part of content) {
      for (let rest = part; rest.length > 0;) {
        const { bytesWritten } = await writeFile(fd, rest, 0, rest.length, position);
        position += bytesWritten;
        rest = rest.subarray(bytesWritten);
      }
    }
    if (durability === 'fsync') await syncFile(fd);
    await renameFile(next, path, closeOld);
    if (durability === 'fsync') await syncDirectory(dirname(path));
    return fd;
  } catch (error) {
    await closeFile(fd);
    throw error;
  }
}

/** Flushes a directory to disk. Otherwise a power cut could undo a rename in it. */
async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return; // Windows cannot sync a directory.
  const fd = await openFile(path, 'r');
  try {
    await syncFile(fd);
  } finally {
    await closeFile(fd);
  }
}
