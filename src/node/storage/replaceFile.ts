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
 * Writes a file anew. Whoever opens it later finds the old content or the new, each whole, also after a power cut with
 * durability `fsync`. Nothing waits for the disk but the promise.
 * @param flag with which it is opened, too
 * @param closeOld closes the old file, where the system cannot replace an open one
 * @returns the new file, open for writing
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

/** Without this, a power cut can undo a change of names in the directory. */
async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return; // A directory cannot be opened there.
  const fd = await openFile(path, 'r');
  try {
    await syncFile(fd);
  } finally {
    await closeFile(fd);
  }
}
