import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removePath, renameFile } from '../../node/storage/busyFiles';
import { cannotWrite } from './folder';

/**
 * Writes a file atomically: readers never see a partial file, and the old content survives a failure.
 *
 * @throws LabError `io`
 */
export async function writeWhole(
  path: string,
  content: string | readonly (string | Uint8Array)[] | AsyncIterable<string | Uint8Array>,
  mode = 0o666,
): Promise<void> {
  // Use a unique temporary name: the app and the CLI may write the same file concurrently.
  const part = join(dirname(path), `${randomUUID()}.part`);
  try {
    await writeFile(part, content, { mode });
    await renameFile(part, path);
  } catch (error) {
    // Remove the partial file, which wastes space on a disk that may be full.
    await removePath(part).catch(() => undefined);
    throw cannotWrite(path, error);
  }
}

export { renameFile };
