import type { BigIntStats } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { identityOf, readPieces } from '../lab/basics/inputFile';
import { targetOf } from '../lab/runs/outputFile';
import { isResult, isStoredName } from '../lab/runs/recognise';
import type { ResultKind } from '../lab/runs/resultLock';
import { LabError } from '../shared/basics/errors';
import { plainLine } from '../shared/basics/plainLine';

/** How the files of runs and sweeps begin, in every format. */
const STORED_START = /^(?:run_id,trial,(?:seed|term),|cell,run_id,|[{[]\s*["{])/;

/**
 * Checks that an output would replace neither an input nor a file of a stored run or sweep, whatever links lead there.
 *
 * @param inputs the files that the command reads; missing ones are ignored
 * @throws LabError `bad-argument`
 */
export async function checkOutput(path: string, inputs: readonly string[] = []): Promise<void> {
  const reason = await whyProtected(path, inputs);
  if (reason !== null)
    throw new LabError('bad-argument', plainLine(`${path} ${reason}: choose another output.`));
}

/** The files that a report reads from a folder, which may hold only an exported trials.csv. */
export async function storedFilesIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names.filter((name) => resultsWith(name).length > 0).map((name) => join(folder, name));
}

async function whyProtected(path: string, inputs: readonly string[]): Promise<string | null> {
  // A stored file may itself be a link.
  const stored = storedFileAt(await targetOf(path)) ?? storedFileAt(path);
  if (stored !== null) return `would replace ${stored}`;
  const found = await fileAt(path);
  if (found === null) return null;
  for (const input of inputs) {
    const read = await fileAt(input);
    if (read !== null && identityOf(read) === identityOf(found)) return 'is both an input and an output';
  }
  // A file's other hard links cannot be looked up, so its content has to decide.
  return found.nlink > 1 && (await looksStored(path))
    ? 'is a hard link to what may be a file of a stored run or sweep'
    : null;
}

/** Describes the file of a run or sweep that belongs at `path`, whether or not it exists yet. */
function storedFileAt(path: string): string | null {
  const [folder, name] = [dirname(resolve(path)), basename(path)];
  const kind = resultsWith(name).find((one) => isResult(folder, one));
  return kind === undefined ? null : `the ${name} of the stored ${kind} ${basename(folder)}`;
}

/** Ignores case, as macOS and Windows do. */
function resultsWith(name: string): ResultKind[] {
  return (['run', 'sweep'] as const).filter((kind) => isStoredName(name.toLowerCase(), kind));
}

/** Null unless `path` leads to a regular file: a terminal or pipe may be both read and written. */
async function fileAt(path: string): Promise<BigIntStats | null> {
  const found = await stat(path, { bigint: true }).catch(() => null);
  return found?.isFile() === true ? found : null;
}

async function looksStored(path: string): Promise<boolean> {
  for await (const first of readPieces(path)) return STORED_START.test(new TextDecoder().decode(first));
  return false;
}
