import type { BigIntStats } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { identityOf, readPieces, readStoredText } from '../lab/basics/inputFile';
import { RUN_FILES } from '../lab/runs/folder';
import { targetOf } from '../lab/runs/outputFile';
import { TRACES_FILE } from '../lab/runs/traces';
import { SWEEP_FILES } from '../lab/sweep/sweepFiles';
import { LabError } from '../shared/basics/errors';
import { plainLine } from '../shared/basics/plainLine';

/**
 * The files of each kind of result, and the text by which any one of them shows that its folder holds such a result.
 * Names alone do not show it: users keep an experiment.json of their own beside an exported trials.csv.
 */
const RESULTS = [
  {
    kind: 'run',
    files: [...Object.values(RUN_FILES), TRACES_FILE],
    marks: [
      [RUN_FILES.experiment, '"startedAt"'],
      [RUN_FILES.summary, '"trialsBytes"'],
    ],
  },
  {
    kind: 'sweep',
    files: Object.values(SWEEP_FILES),
    marks: [
      [SWEEP_FILES.sweep, '"startedAt"'],
      [SWEEP_FILES.progress, '"cellsDone"'],
    ],
  },
] as const;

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

/** The stored files in the folder of a run or sweep, which may be too damaged for `checkOutput` to recognise. */
export async function storedFilesIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names.filter((name) => resultsWith(name).length > 0).map((name) => join(folder, name));
}

async function whyProtected(path: string, inputs: readonly string[]): Promise<string | null> {
  // A stored file may itself be a link.
  const stored = (await storedFileAt(await targetOf(path))) ?? (await storedFileAt(path));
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
async function storedFileAt(path: string): Promise<string | null> {
  const [folder, name] = [dirname(resolve(path)), basename(path)];
  for (const { kind, marks } of resultsWith(name)) {
    for (const [file, mark] of marks) {
      const text = await readStoredText(join(folder, file)).catch(() => null);
      if (text?.includes(mark) === true) return `the ${name} of the stored ${kind} ${basename(folder)}`;
    }
  }
  return null;
}

/** Ignores case, as macOS and Windows do. */
function resultsWith(name: string): (typeof RESULTS)[number][] {
  return RESULTS.filter(({ files }) => files.some((file) => file === name.toLowerCase()));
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
