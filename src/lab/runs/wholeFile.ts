import { randomUUID } from 'node:crypto';
import type { Stats } from 'node:fs';
import { lstat, open, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { copyAccess, copyPermissions } from './fileAccess';
import { cannotWrite } from './fileCalls';

/** Matches the temporary file of a write, which remains if the process is killed. */
export const PART_NAME = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\.part$/;

export type FileContent = string | readonly (string | Uint8Array)[] | AsyncIterable<string | Uint8Array>;

/**
 * By path, the version of each file that this process wrote and that has no ACL of its own. A running sweep rewrites
 * such files at every checkpoint, where starting a program to look for an ACL would delay its trials.
 */
const plainVersions = new Map<string, string>();

/** A change of permissions or of the ACL also changes a file's ctime. */
const versionOf = ({ ino, ctimeMs }: Stats): string => `${ino}:${ctimeMs}`;

/**
 * Writes a file atomically: readers never see a partial file, and the old content survives a failure. A replaced
 * file keeps its permissions, its ACL and, as far as this user may set them, its owner and group. A link at `path` is
 * replaced, not followed, because a run folder may come from someone else; see `writeOutput` for paths that the user
 * chose.
 *
 * @param mode permissions to use instead of the old file's permissions and ACL
 * @throws LabError `io`
 */
export async function writeWhole(path: string, content: FileContent, mode?: number): Promise<void> {
  // Use a unique temporary name: the app and the CLI may write the same file concurrently.
  const part = join(dirname(path), `${randomUUID()}.part`);
  try {
    const old = await replacedFile(path);
    const file = await open(part, 'wx', mode ?? (old === null ? 0o666 : 0o600));
    let isPlain = mode === undefined;
    try {
      if (old !== null) {
        if (mode !== undefined || plainVersions.get(path) === versionOf(old))
          await copyPermissions(file, old, mode ?? old.mode & 0o777);
        else isPlain = await copyAccess({ path, stats: old }, { path: part, file });
      }
      await writeFile(file, content);
    } finally {
      await file.close();
    }
    await renameFile(part, path);
    const written = isPlain ? await replacedFile(path) : null;
    if (written !== null) plainVersions.set(path, versionOf(written));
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

export { renameFile };
