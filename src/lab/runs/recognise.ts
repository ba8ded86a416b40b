import { readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { ownCsvOf, TRIALS_CSV } from '../../shared/results/ownCsv';
import { readStoredStart } from '../basics/inputFile';
import { CELLS_FOLDER, isCellId, isResultId, RUN_FILES, SWEEP_FILES } from './folder';
import type { ResultKind } from './resultLock';
import { TRACES_FILE } from './traces';

/**
 * This file decides whether a folder is a run or sweep, for listing, protecting and deleting alike. File names cannot
 * decide that: other programs also write a trials.csv or a summary.json, and users export the lab's CSV files.
 */

/** Enough for a whole summary.json, whose size of trials.csv comes last. */
const READ_BYTES = 1 << 16;
/** Lines in which a CSV's header is sought, because a spreadsheet may have put a title above it. */
const HEADER_LINES = 10;
/** The number of main files by which a renamed folder is recognised if none of them is a proof. */
const ENOUGH_FILES = 3;

interface StoredFile {
  /** Whether a file's first bytes are in the form that some version of the lab writes under this name. */
  readonly hasForm: (start: string) => boolean;
  /** Whether a file in that form cannot be an export or the output of `--json`. */
  readonly isProof?: (start: string) => boolean;
}

const withKeys =
  (...keys: string[]) =>
  (start: string): boolean =>
    keys.every((key) => start.includes(`"${key}"`));
const csvKindOf = (start: string) => start.split('\n', HEADER_LINES).map(ownCsvOf).find(Boolean) ?? null;
const OTHER_CSV: StoredFile = { hasForm: (start) => csvKindOf(start) !== null };

/** The files that every finished result has. */
const MAIN_FILES: Readonly<Record<ResultKind, ReadonlyMap<string, StoredFile>>> = {
  run: new Map<string, StoredFile>([
    [
      RUN_FILES.experiment,
      { hasForm: withKeys('format', 'runId', 'startedAt', 'electionTimeoutMinMs'), isProof: () => true },
    ],
    [RUN_FILES.summary, { hasForm: withKeys('firstTermSplitRate'), isProof: withKeys('trialsBytes') }],
    [RUN_FILES.trials, { hasForm: (start) => csvKindOf(start) === TRIALS_CSV }],
    [RUN_FILES.terms, OTHER_CSV],
  ]),
  sweep: new Map<string, StoredFile>([
    [
      SWEEP_FILES.sweep,
      { hasForm: withKeys('format', 'sweepId', 'startedAt', 'electionTimeoutMinMs'), isProof: () => true },
    ],
    [SWEEP_FILES.progress, { hasForm: withKeys('format', 'cellsDone', 'trialsDone'), isProof: () => true }],
    [SWEEP_FILES.cells, OTHER_CSV],
  ]),
};

const ABOUT = [RUN_FILES.about, { hasForm: withKeys('format', 'tags', 'pinned') }] as const;
const STORED_FILES: typeof MAIN_FILES = {
  run: new Map([
    ...MAIN_FILES.run,
    ABOUT,
    [RUN_FILES.digest, { hasForm: withKeys('csv', 'modifiedMs') }],
    [TRACES_FILE, { hasForm: withKeys('trial', 'runId', 'record') }],
  ]),
  sweep: new Map([...MAIN_FILES.sweep, ABOUT, [SWEEP_FILES.machines, { hasForm: withKeys('compared') }]]),
};

/** Whether a run or sweep stores its data under this file name. */
export function isStoredName(name: string, kind: ResultKind): boolean {
  return STORED_FILES[kind].has(name);
}

/**
 * Whether a folder holds a run or sweep, however damaged. One file that only the lab stores is proof. Without proof,
 * a folder with a name from the lab needs one main file that is in the lab's form, blank or unreadable. A renamed
 * folder needs `ENOUGH_FILES`, one of them in the lab's form. A sweep is also recognised by its cells. Never throws.
 *
 * @param name the folder's name before it was moved to the trash
 */
export function isResult(folder: string, kind: ResultKind, name = basename(resolve(folder))): boolean {
  const signs: Content[] = [];
  for (const [file, stored] of MAIN_FILES[kind]) {
    const content = contentOf(join(folder, file), stored);
    if (content === 'proof') return true;
    if (content !== 'other') signs.push(content);
  }
  if (isLabName(name) ? signs.length > 0 : signs.length >= ENOUGH_FILES && signs.includes('own')) return true;
  return kind === 'sweep' && hasCells(join(folder, CELLS_FOLDER));
}

/**
 * Returns a test of whether a file in a result's folder holds that result's data. The file's name suffices only in a
 * folder that the lab certainly created: any other may be the user's own, into which files of a run were copied.
 */
export function storedFileTest(folder: string, kind: ResultKind, name: string): (file: string) => boolean {
  const contentIs = (file: string, ...accepted: Content[]): boolean => {
    const stored = STORED_FILES[kind].get(file);
    return stored !== undefined && accepted.includes(contentOf(join(folder, file), stored));
  };
  if (!isLabName(name)) return (file) => contentIs(file, 'proof', 'own', 'blank');
  const isCertain = [...MAIN_FILES[kind].keys()].some((file) => contentIs(file, 'proof', 'own'));
  return (file) => isStoredName(file, kind) && (isCertain || !contentIs(file, 'other'));
}

export function isLabName(name: string): boolean {
  return isResultId(name) || isCellId(name);
}

function hasCells(cellsFolder: string): boolean {
  try {
    // Another program may also number its cells, so a cell's name does not count in its favour.
    return readdirSync(cellsFolder).some(
      (name) => isCellId(name) && isResult(join(cellsFolder, name), 'run', ''),
    );
  } catch {
    return false;
  }
}

/** `other` is a missing file, or an intact one of another program. A power failure can leave a file `blank`. */
type Content = 'proof' | 'own' | 'blank' | 'unreadable' | 'other';

function contentOf(path: string, { hasForm, isProof }: StoredFile): Content {
  try {
    const start = readStoredStart(path, READ_BYTES);
    if (start === null) return 'other';
    if (hasForm(start.text)) return isProof?.(start.text) === true ? 'proof' : 'own';
    if (!start.isWhole) return 'other';
    if (start.text.replaceAll('\0', '') === '') return 'blank';
    if (path.endsWith('.json')) JSON.parse(start.text);
    return 'other';
  } catch {
    return 'unreadable';
  }
}
