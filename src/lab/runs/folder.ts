import { mkdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { slug } from '../../shared/basics/slug';
import { ID_TIME, LONGEST_FOLDER_NAME } from '../../shared/results/resultId';
import { madeFresh, cannotWrite } from './fileCalls';

export const RUN_FILES = {
  experiment: 'experiment.json',
  trials: 'trials.csv',
  terms: 'terms.csv',
  summary: 'summary.json',
  digest: 'digest.bin',
  about: 'about.json',
} as const;

export const SWEEP_FILES = {
  sweep: 'sweep.json',
  progress: 'progress.json',
  cells: 'cells.csv',
  machines: 'machines.json',
} as const;

/** The report that the command line writes into the folder of a run or sweep. */
export const REPORT_FILE = 'report.html';

/** Subfolder of a sweep that holds the run folders of its cells. */
export const CELLS_FOLDER = 'cells';
/** Subfolder of the runs or sweeps folder that holds deleted results. */
export const TRASH = '.trash';

const LONGEST_SLUG = 48;

export function slugOf(name: string): string {
  return slug(name, LONGEST_SLUG, 'run');
}

/** Builds a run id that sorts by time and is a portable file name: `2026-11-21T07-56-12Z-leader-crash`. */
export function runIdOf(startedAt: Date, name: string): string {
  return `${startedAt.toISOString().slice(0, 19).replaceAll(':', '-')}Z-${slugOf(name)}`;
}

/** Whether a name has the form that `runIdOf` gives to runs and sweeps. */
export function isResultId(name: string): boolean {
  return ID_TIME.test(name);
}

/** Returns the part of a run's or sweep's id that comes from its name. */
export function nameIn(runId: string): string {
  return plainLine(runId.replace(ID_TIME, '')).slice(0, 80) || 'unnamed';
}

/** Whether a run id is that of a sweep's cell, which is unique only within its sweep. */
export function isCellId(runId: string): boolean {
  return /^cell-\d+$/.test(runId);
}

/** Whether a run or sweep may have this id: the name of any direct child of its parent folder, except the trash. */
export function isFolderName(id: string): boolean {
  // Windows ignores dots and spaces at the end of a name, and a colon there names a drive or a stream.
  const leadsElsewhere = process.platform === 'win32' ? /^[. ]*$|[/\\:]/ : /^\.{0,2}$|\//;
  return !leadsElsewhere.test(id) && !id.includes('\0') && id.toLowerCase() !== TRASH;
}

/** @throws LabError `no-such-run` if the id is not a folder's name, which prevents path traversal */
export function runFolderOf(runsFolder: string, runId: string): string {
  if (!isFolderName(runId)) throw noSuchRun(runsFolder, runId);
  return join(runsFolder, runId);
}

/** Appends to a folder's name, which is shortened if the result would be too long for a file system. */
export function withSuffix(name: string, suffix: string): string {
  const room = new Uint8Array(LONGEST_FOLDER_NAME - Buffer.byteLength(suffix));
  return name.slice(0, new TextEncoder().encodeInto(name, room).read) + suffix;
}

export function noSuchRun(runsFolder: string, runId: string): LabError {
  return new LabError(
    'no-such-run',
    `There is no run ${JSON.stringify(runId)} in ${runsFolder}. A run's id is the name of its folder there.`,
  );
}

export function withoutTrials(folder: string): LabError {
  return new LabError('bad-file', `trials.csv of run ${basename(folder)} is missing.`);
}

export interface NewRunFolder {
  readonly runId: string;
  readonly folder: string;
}

/**
 * Creates the folder for a new run. A numeric suffix separates runs with the same name and start second.
 *
 * @throws LabError `io` if the runs folder is not writable
 */
export async function makeRunFolder(
  runsFolder: string,
  startedAt: Date,
  name: string,
): Promise<NewRunFolder> {
  const wanted = runIdOf(startedAt, name);
  try {
    await mkdir(runsFolder, { recursive: true });
    for (let copy = 1; ; copy++) {
      const runId = copy === 1 ? wanted : `${wanted}-${copy}`;
      const folder = join(runsFolder, runId);
      if (await madeFresh(folder)) return { runId, folder };
    }
  } catch (error) {
    throw cannotWrite(runsFolder, error);
  }
}

/**
 * Creates the folder for a new run and calls `begin` to write its first files. If `begin` fails, the folder is removed,
 * because the run list would not show it and the user could not delete it.
 *
 * @throws LabError `io`
 */
export async function beginRunFolder<T>(
  runsFolder: string,
  startedAt: Date,
  name: string,
  begin: (made: NewRunFolder) => Promise<T>,
): Promise<T> {
  const made = await makeRunFolder(runsFolder, startedAt, name);
  try {
    return await begin(made);
  } catch (error) {
    await removeRunFolder(made.folder);
    throw error instanceof LabError ? error : cannotWrite(made.folder, error);
  }
}

/** Removes a run's folder. Failures are ignored, so that they do not hide the error that caused the cleanup. */
export async function removeRunFolder(folder: string): Promise<void> {
  await removePath(folder).catch(() => undefined);
}
