import { randomUUID } from 'node:crypto';
import type { Stats } from 'node:fs';
import { lstat, open, writeFile, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { cannotWrite } from './folder';

/**
 * Writes a file atomically: readers never see a partial file, and the old content survives a failure. A replaced
 * file keeps its permissions and, as far as this user may set them, its owner and group. A link at `path` is replaced,
 * not followed, because a run folder may come from someone else; see `writeOutput` for paths that the user chose.
 *
 * @param mode permissions to use instead of the old file's
 * @throws LabError `io`
 */
export async function writeWhole(
  path: string,
  content: string | readonly (string | Uint8Array)[] | AsyncIterable<string | Uint8Array>,
  mode?: number,
): Promise<void> {
  // Use a unique temporary name: the app and the CLI may write the same file concurrently.
  const part = join(dirname(path), `${randomUUID()}.part`);
  try {
    const old = await replacedFile(path);
    const file = await open(part, 'wx', mode ?? (old === null ? 0o666 : 0o600));
    try {
      if (old !== null) await copyAccess(file, old, mode ?? old.mode & 0o777);
      await writeFile(file, content);
    } finally {
      await file.close();
    }
    await renameFile(part, path);
  } catch (error) {
    // Remove the partial file, which wastes space on a disk that may be full.
    await removePath(part).catch(() => undefined);
    throw cannotWrite(path, error);
  }
}

/** Null if there is no regular file, and on Windows, where a new file inherits its permissions from the folder. */
async function replacedFile(path: string): Promise<Stats | null> {
  const found = process.platform === 'win32' ? null : await lstat(path).catch(() => null);
  return found?.isFile() === true ? found : null;
}

/** Only root may set the owner, only a member may set the group, and file systems such as FAT refuse all three calls. */
async function copyAccess(file: FileHandle, { uid, gid }: Stats, mode: number): Promise<void> {
  const hasGroup = await file
    .chown(uid, gid)
    .catch(() => file.chown(-1, gid))
    .then(
      () => true,
      () => false,
    );
  // Another group gets no more access than everyone else had.
  await file.chmod(hasGroup ? mode : mode & (0o707 | ((mode & 0o7) << 3))).catch(() => undefined);
}

export { renameFile };
