import { lstat, readdir, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDataFolderIn, NODES_FOLDER, removeAbandonedIn, removeDataFolder } from '../cluster/dataFolder';
import { fewAtOnce } from './fewAtOnce';
import { cannotWrite } from './folder';

const RESULT_ID = /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-/;
/** `reproduce` keeps its runs one level down. */
const REPRODUCTION = /Z-reproduce-/;
/** Version 0.1.0 recorded no owner: its clusters count as abandoned after this time without a write. */
const UNOWNED_CLUSTER = /^cluster-[\d-]+$/;
const UNOWNED_KEPT_MS = 24 * 3_600_000;

/** Makes a data folder in the folder of a run or sweep. @throws LabError `io` */
export async function makeNodeData(resultFolder: string): Promise<string> {
  return makeDataFolderIn(join(resultFolder, NODES_FOLDER)).catch((error: unknown) => {
    throw cannotWrite(resultFolder, error);
  });
}

/** Deletes the node data that killed labs left in the runs or sweeps of a folder. What cannot be deleted stays. */
export async function removeAbandonedData(resultsFolder: string): Promise<void> {
  const names = await readdir(resultsFolder).catch(() => []);
  await fewAtOnce(names, (name) =>
    removeFrom(join(resultsFolder, name, NODES_FOLDER), RESULT_ID.test(name)).catch(() => undefined),
  );
  for (const name of names) if (REPRODUCTION.test(name)) await removeAbandonedData(join(resultsFolder, name));
}

async function removeFrom(nodes: string, hasResultId: boolean): Promise<void> {
  if (!(await lstat(nodes)).isDirectory()) return;
  await removeAbandonedIn(nodes);
  if (!hasResultId) return;
  const names = await readdir(nodes);
  if (names.length === 0) await rmdir(nodes);
  else if (names.every((name) => UNOWNED_CLUSTER.test(name)) && (await isIdle(nodes))) {
    await removeDataFolder(nodes);
  }
}

async function isIdle(folder: string): Promise<boolean> {
  for (const name of ['', ...(await readdir(folder, { recursive: true }))]) {
    if (Date.now() - (await lstat(join(folder, name))).mtimeMs < UNOWNED_KEPT_MS) return false;
  }
  return true;
}
