import type { BigIntStats } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { identityOf, readPieces, systemCodeOf, unreadable } from '../../../lab/basics/inputFile';
import type { LogSources } from '../diagnosis/readFindings';
import { sumOf } from '../lists';
import { isOwnExport } from '../logs/ownExports';
import { LabError } from '../../../shared/basics/errors';
import { MAX_LOG_FILES, tooMany } from '../../../shared/basics/limits';

export interface FoundLogs {
  readonly sources: LogSources;
  /** Paths of everything that `sources` reads. */
  readonly inputs: readonly string[];
  /** Total size of the log files, or null if one of them is a pipe. */
  readonly bytes: number | null;
  /** Paths of sockets, pipes and devices found in folders, skipped because reading them could block forever. */
  readonly skipped: readonly string[];
}

/**
 * Resolves operands to log files: files, folders (recursively), and `-` for standard input. A file that is reached
 * twice, as through the links in /var/log/containers, is read once.
 *
 * @param outputs files that the command will write; earlier versions of them found in folders are skipped
 * @throws LabError `bad-file` for an unreadable path or empty folder
 */
export async function findLogs(paths: readonly string[], outputs: readonly string[]): Promise<FoundLogs> {
  const existing = await Promise.all(outputs.map((path) => stat(path, { bigint: true }).catch(() => null)));
  const written = new Set(existing.flatMap((found) => (found?.isFile() ? identityOf(found) : [])));
  const files = new Map<string, { path: string; bytes: number | null }>();
  const skipped: string[] = [];

  /** Collects and counts the files at or below `path`. `folders` identifies its ancestors, to detect loops. */
  async function visit(path: string, folders: readonly string[]): Promise<number> {
    const found = await statOf(path);
    const identity = identityOf(found);
    if (found.isDirectory()) {
      if (folders.includes(identity)) throw loopAt(path);
      let count = 0;
      for (const name of await namesIn(path)) count += await visit(join(path, name), [...folders, identity]);
      return count;
    }
    const isNamed = folders.length === 0;
    if (!isNamed && written.has(identity) && (await isReplaceable(path))) return 0;
    if (!isNamed && !found.isFile()) {
      skipped.push(path);
      return 0;
    }
    if (!files.has(identity))
      files.set(identity, { path, bytes: found.isFile() ? Number(found.size) : null });
    if (files.size > MAX_LOG_FILES) throw tooMany('The input', MAX_LOG_FILES, 'files');
    return 1;
  }

  for (const path of paths) {
    if (path === '-') files.set(path, { path, bytes: null });
    else if ((await visit(path, [])) === 0)
      throw new LabError('bad-file', `The folder ${path} has no files to read.`);
  }
  const all = [...files.values()];
  return {
    sources: all.map(({ path, bytes }) =>
      path === '-'
        ? { name: 'standard input', chunks: process.stdin as AsyncIterable<Buffer> }
        : { name: path, chunks: readPieces(path), path: bytes === null ? undefined : path },
    ),
    inputs: all.map(({ path }) => (path === '-' ? '/dev/stdin' : path)),
    bytes: all.some(({ bytes }) => bytes === null) ? null : sumOf(all, ({ bytes }) => bytes ?? 0),
    skipped,
  };
}

async function isReplaceable(path: string): Promise<boolean> {
  for await (const first of readPieces(path)) return isOwnExport(first);
  return true;
}

function statOf(path: string): Promise<BigIntStats> {
  return stat(path, { bigint: true }).catch((error: unknown) => {
    throw systemCodeOf(error) === 'ELOOP' ? loopAt(path) : unreadable(path, error);
  });
}

async function namesIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch((error: unknown) => {
    throw unreadable(folder, error);
  });
  return names.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

function loopAt(path: string): LabError {
  return new LabError(
    'bad-file',
    `${path} is a symbolic link loop. Remove it, or specify the log files directly.`,
  );
}
