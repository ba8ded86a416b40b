import { basename } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { lockFolder } from '../basics/folderLock';
import { cannotWrite } from '../runs/folder';

/**
 * Keeps others from running or deleting a sweep. Reading it needs no lock.
 *
 * @returns what `unlock` takes
 * @throws LabError `busy` if it is running, `io`
 */
export async function lockSweep(folder: string): Promise<string> {
  const lock = await lockFolder(folder).catch((error: unknown) => {
    throw cannotWrite(folder, error);
  });
  if (typeof lock === 'string') return lock;
  const sweep = `Sweep ${basename(folder)}`;
  throw new LabError(
    'busy',
    lock.owner === 'running'
      ? `${sweep} is already running in process ${lock.pid}: stop it, or wait until it ends.`
      : `${sweep} is locked by process ${lock.pid} on another machine or container (${plainLine(lock.host) || 'name unknown'}). If it is not running there, or this folder is a copy, delete ${lock.path} and try again.`,
  );
}
