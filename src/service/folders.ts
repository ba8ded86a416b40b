import { constants } from 'node:fs';
import { access, mkdir, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { LabError, messageOf } from '../shared/basics/errors';
import { isInMemory, makeDataFolderIn, removeAbandonedIn } from '../lab/cluster/dataFolder';
import { isSystemError } from '../lab/runs/folder';
import { removeAbandonedData } from '../lab/runs/nodeData';
import { sweepsFolderFor } from '../lab/sweep/sweepFiles';

/** The default folder of runs: RAFT_LAB_RUNS, else `runs` in the current folder. */
export function defaultRunsFolder(env: NodeJS.ProcessEnv = process.env): string {
  return resolve(env['RAFT_LAB_RUNS'] ?? 'runs');
}

/**
 * Makes a folder for results, or finds out now rather than after an hour that it cannot be written.
 * @throws LabError `bad-argument`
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

/** Node's own recursive `mkdir` never ends where a folder is that takes no others (/proc). */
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
 * A folder for the nodes' logs of one cluster, removed with the cluster. This also removes folders that killed labs
 * have left.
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

/** Many Linux systems keep /tmp in memory, and /var/tmp on disk. A TMPDIR is the user's choice, and stays. */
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
