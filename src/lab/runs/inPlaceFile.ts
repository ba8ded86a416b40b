import { constants } from 'node:fs';
import { mkdtemp, open, writeFile, type FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import { LabError, messageOf } from '../../shared/basics/errors';
import { cannotWrite, isSystemError } from './fileCalls';
import type { FileContent } from './wholeFile';

const STAGING_PREFIX = 'raft-lab-export-';
const COPIED_BYTES = 1 << 20;

/**
 * Replaces the content of an existing file, which keeps its owner, ACL and hard links. The new content is first staged
 * on disk in full. After a failure, either the old content is intact, or the error names the staged file.
 *
 * @throws LabError `io`, with the system error as its cause
 */
export async function writeInPlace(path: string, content: FileContent): Promise<void> {
  const staged = await stage(path, content);
  const old = { isIntact: true };
  try {
    await withFile(staged, 'r', (source) =>
      withFile(path, constants.O_WRONLY, async (target) => {
        const [{ size: newBytes }, { size: oldBytes }] = [await source.stat(), await target.stat()];
        old.isIntact = false;
        // The file grows first, so that a full disk is noticed before any old byte is overwritten.
        await copyRange(source, target, oldBytes, newBytes).catch(async (error: unknown) => {
          await target.truncate(oldBytes);
          old.isIntact = true;
          throw error;
        });
        await target.truncate(newBytes);
        await copyRange(source, target, 0, Math.min(oldBytes, newBytes));
      }),
    );
  } catch (cause) {
    if (!old.isIntact) throw partlyWritten(path, staged, cause);
    await discard(staged);
    throw cannotWrite(path, cause);
  }
  await discard(staged);
}

/** Writes the content for `path` into a new private folder, and returns the new file's path. @throws LabError `io` */
async function stage(path: string, content: FileContent): Promise<string> {
  // On Windows, only the user's temporary folder is private. Elsewhere, that folder may not survive a restart.
  const [preferred, fallback] =
    process.platform === 'win32' ? [tmpdir(), dirname(path)] : [dirname(path), tmpdir()];
  const folder = await mkdtemp(join(preferred, STAGING_PREFIX))
    .catch(() => mkdtemp(join(fallback, STAGING_PREFIX)))
    .catch((error: unknown) => {
      throw cannotWrite(path, error);
    });
  const staged = join(folder, basename(path));
  try {
    await withFile(staged, 'wx', async (file) => {
      await writeFile(file, content);
      await flush(file);
    });
    return staged;
  } catch (cause) {
    await discard(staged);
    throw new LabError(
      'io',
      `Cannot write to ${dirname(folder)} (${messageOf(cause)}), so ${path} is unchanged. Free some disk space there, or save under another name.`,
      { cause },
    );
  }
}

async function discard(staged: string): Promise<void> {
  await removePath(dirname(staged)).catch(() => undefined);
}

function partlyWritten(path: string, staged: string, cause: unknown): LabError {
  return new LabError(
    'io',
    `${path} was only partly written (${messageOf(cause)}). The whole new content is in ${staged}: copy it from there.`,
    { cause },
  );
}

/** Copies the bytes from `start` up to `end` to the same offsets, and flushes them. */
async function copyRange(source: FileHandle, target: FileHandle, start: number, end: number): Promise<void> {
  const buffer = Buffer.alloc(COPIED_BYTES);
  for (let offset = start; offset < end;) {
    const { bytesRead } = await source.read(buffer, 0, Math.min(COPIED_BYTES, end - offset), offset);
    if (bytesRead === 0) throw new Error('another program shortened the temporary copy');
    offset += (await target.write(buffer, 0, bytesRead, offset)).bytesWritten;
  }
  await flush(target);
}

/** Flushes a file to disk, unless its file system has no such operation. */
async function flush(file: FileHandle): Promise<void> {
  await file.sync().catch((error: unknown) => {
    if (!isSystemError(error, 'EINVAL') && !isSystemError(error, 'ENOTSUP')) throw error;
  });
}

async function withFile(
  path: string,
  flags: string | number,
  use: (file: FileHandle) => Promise<void>,
): Promise<void> {
  const file = await open(path, flags);
  try {
    await use(file);
  } finally {
    await file.close();
  }
}
