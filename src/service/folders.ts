import { constants } from 'node:fs';
import { access, mkdir, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { LabError, messageOf } from '../shared/basics/errors';
import { isInMemory, makeDataFolderIn, removeAbandonedIn } from '../lab/cluster/dataFolder';
import { isSystemError } from '../lab/runs/fileCalls';
import { removeAbandonedData } from '../lab/runs/nodeData';
import { sweepsFolderFor } from '../lab/sweep/sweepFiles';

/** The default folder of runs: RAFT_LAB_RUNS, else `runs` in the current folder. */
export function defaultRunsFolder(): string {
  return resolve(process.env['RAFT_LAB_RUNS'] ?? 'runs');
}

/**
 * Creates a results folder, checks before any long run that it is writable, and returns its absolute path.
 *
 * @throws LabError `bad-argument` if the folder cannot be created or written to
 */
export async function writableFolder(folder: string): Promise<string> {
  const path = resolve(folder);
  try {
    await makeFolders(path);
    await access(path, constants.W_OK | constants.X_OK);
  } catch (error) {
    throw new LabError(
      'bad-argument',
      `Results cannot be written to ${path} (${messageOf(error)}): choose a writable folder.`,
      { cause: error },
    );
  }
  await cleanUpAfterKilledLabs(path);
  return path;
}

/** Deletes the node data that killed labs left in a folder of results, in its sweeps and in the temporary folder. */
export async function cleanUpAfterKilledLabs(folder: string): Promise<void> {
  await removeAbandonedData(folder);
  await removeAbandonedData(sweepsFolderFor(folder));
  await removeAbandonedIn(await temporaryFolderOnDisk());
}

/** Creates a folder and its parents. Node's recursive `mkdir` hangs under folders such as /proc. */
async function makeFolders(path: string): Promise<void> {
  try {
    await mkdir(path);
  } catch (error) {
    if (isSystemError(error, 'EEXIST') && (await stat(path)).isDirectory()) return;
    if (!isSystemError(error, 'ENOENT') || dirname(path) === path) throw error;
    await makeFolders(dirname(path));
    await mkdir(path);
  }
}

/**
 * Creates a temporary folder for the logs of one cluster's nodes, and removes folders left by killed labs.
 *
 * @throws LabError `bad-argument` if the temporary folder is missing or cannot be written to
 */
export async function makeDataFolder(chosen?: string): Promise<string> {
  const parent = chosen ?? (await temporaryFolderOnDisk());
  try {
    return await makeDataFolderIn(parent);
  } catch (cause) {
    throw new LabError(
      'bad-argument',
      `The nodes' logs cannot be written to ${parent} (${messageOf(cause)}): set TMPDIR to a writable folder.`,
      { cause },
    );
  }
}

/** Returns the temporary folder, or a usable /var/tmp if TMPDIR is unset and the default is in memory (Linux). */
export async function temporaryFolderOnDisk(
  env: NodeJS.ProcessEnv = process.env,
  [usual, other] = [tmpdir(), '/var/tmp'],
): Promise<string> {
  if (env['TMPDIR'] || !(await isInMemory(usual)) || (await isInMemory(other))) return usual;
  return access(other, constants.W_OK | constants.X_OK).then(
    () => other,
    () => usual,
  );
}
