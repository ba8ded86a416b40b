import {
  closeSync,
  createReadStream,
  fstatSync,
  openSync,
  readFileSync,
  readSync,
  statSync,
  type BigIntStats,
  type Stats,
} from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { decodeText } from '../../shared/basics/decodeText';
import { LabError, messageOf } from '../../shared/basics/errors';
import { checkSize, type FileKind } from '../../shared/basics/limits';

const PIECE_BYTES = 1 << 16;

/**
 * Reads a user-specified text file, which may be a pipe or a device, within the size limit of its kind. Synchronous,
 * because command-line flags are parsed synchronously.
 *
 * @throws LabError `bad-file`
 */
export function readTextFile(path: string, kind: FileKind): string {
  let fd: number | undefined;
  try {
    fd = openSync(path, 'r');
    checkSize(path, fstatSync(fd).size, kind);
    const buffer = Buffer.allocUnsafe(PIECE_BYTES);
    const pieces: Buffer[] = [];
    let bytes = 0;
    for (let read = readSync(fd, buffer); read > 0; read = readSync(fd, buffer)) {
      bytes += read;
      checkSize(path, bytes, kind);
      pieces.push(Buffer.from(buffer.subarray(0, read)));
    }
    return decodeText(Buffer.concat(pieces));
  } catch (error) {
    throw unreadable(path, error);
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

/**
 * Reads a text file from one of the lab's own folders. Returns null if the file does not exist.
 *
 * @throws LabError `bad-file`
 */
export function readStoredText(path: string, kind: FileKind = 'stored'): Promise<string | null> {
  return Promise.resolve().then(() =>
    readStored(path, (size) => {
      checkSize(path, size, kind);
      return decodeText(readFileSync(path));
    }),
  );
}

/** Reads the first bytes of a file as text. Returns null if the file does not exist. @throws LabError `bad-file` */
export function readStoredStart(path: string, bytes: number): { text: string; isWhole: boolean } | null {
  return readStored(path, (size) => {
    const buffer = Buffer.allocUnsafe(Math.min(bytes, size));
    const fd = openSync(path, 'r');
    try {
      return { text: decodeText(buffer.subarray(0, readSync(fd, buffer))), isWhole: size <= bytes };
    } finally {
      closeSync(fd);
    }
  });
}

/** Reads synchronously, because the thread pool costs several times as much as reading a small file. */
function readStored<T>(path: string, read: (size: number) => T): T | null {
  try {
    const found = statSync(path, { throwIfNoEntry: false });
    return found === undefined ? null : read(regularSize(path, found));
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error))) return null;
    throw unreadable(path, error);
  }
}

/**
 * Returns the size of a stored file. Call this before reading it: reading a pipe or device in its place might never
 * end.
 *
 * @throws LabError `bad-file` if the path is not a regular file; the system's error if it does not exist
 */
export async function storedSize(path: string): Promise<number> {
  return regularSize(path, await stat(path));
}

function regularSize(path: string, found: Stats): number {
  if (found.isFile()) return found.size;
  throw new LabError('bad-file', `${basename(path)} cannot be read: it is not a regular file.`);
}

/** Streams a user-specified file of any size in chunks. @throws LabError `bad-file` */
export async function* readPieces(path: string): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(path, { highWaterMark: PIECE_BYTES }) as AsyncIterable<Buffer>;
  } catch (error) {
    throw unreadable(path, error);
  }
}

/** Equal for all paths and links that lead to one file. */
export function identityOf({ dev, ino }: BigIntStats): string {
  return `${dev}:${ino}`;
}

/** Messages for common read failures, by system error code. */
const REASONS: Readonly<Record<string, (path: string) => string>> = {
  ENOENT: (path) => `There is no file ${path}.`,
  EISDIR: (path) => `${path} is a folder: specify a file.`,
  EACCES: (path) => `${path} cannot be read: permission denied.`,
};

export function unreadable(path: string, error: unknown): LabError {
  if (error instanceof LabError) return error;
  const inWords = REASONS[systemCodeOf(error)]?.(path) ?? `${path} cannot be read: ${messageOf(error)}.`;
  return new LabError('bad-file', inWords, { cause: error });
}

/** Returns the code of a failed system call, such as `ENOENT`, or an empty string for other errors. */
export function systemCodeOf(error: unknown): string {
  return error instanceof Error && 'syscall' in error && 'code' in error ? String(error.code) : '';
}
