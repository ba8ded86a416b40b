import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { cannotWrite } from './folder';

/**
 * Writes a file whole or not at all: a reader never sees half of it, and what was there before stays when it fails.
 *
 * @throws LabError `io`
 */
export async function writeWhole(
  path: string,
  content: string | readonly (string | Uint8Array)[] | AsyncIterable<string | Uint8Array>,
  mode = 0o666,
): Promise<void> {
  // A name of its own: a window and a terminal may write at once.
  const part = join(dirname(path), `${randomUUID()}.part`);
  try {
    await writeFile(part, content, { mode });
    await renameFile(part, path);
  } catch (error) {
    // Half a file on a full disk takes the room that the rest needs.
    await removePath(part).catch(() => undefined);
    throw cannotWrite(path, error);
  }
}

export { renameFile };
