import { existsSync } from 'node:fs';
import { lstat, readdir, rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { inSlices } from '../basics/inSlices';
import { makeDataFolderIn, NODES_FOLDER, removeAbandonedIn } from '../cluster/dataFolder';
import { isResultId } from './folder';
import { cannotWrite } from './fileCalls';
import { isResult } from './recognise';

/** Matches folders made by the `reproduce` command, which hold their runs in subfolders. */
const REPRODUCTION = /Z-reproduce-/;

/** Creates a folder for node data inside the folder of a run or sweep. @throws LabError `io` */
export async function makeNodeData(resultFolder: string): Promise<string> {
  return makeDataFolderIn(join(resultFolder, NODES_FOLDER)).catch((error: unknown) => {
    throw cannotWrite(resultFolder, error);
  });
}

/** Deletes node data that killed Raft Lab processes left in the runs or sweeps of a folder. Ignores failures. */
export async function removeAbandonedData(resultsFolder: string): Promise<void> {
  const names = await readdir(resultsFolder).catch(() => []);
  await inSlices(names, (name) => removeFrom(join(resultsFolder, name)).catch(() => undefined));
  for (const name of names) if (REPRODUCTION.test(name)) await removeAbandonedData(join(resultsFolder, name));
}

async function removeFrom(folder: string): Promise<void> {
  const nodes = join(folder, NODES_FOLDER);
  if (!existsSync(nodes) || !(await lstat(nodes)).isDirectory()) return;
  await removeAbandonedIn(nodes);
  if (!isResultId(basename(folder)) || !(isResult(folder, 'run') || isResult(folder, 'sweep'))) return;
  if ((await readdir(nodes)).length === 0) await rmdir(nodes);
}
