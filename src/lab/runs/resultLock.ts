import { basename } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import { capitalised } from '../../shared/basics/format';
import { plainLine } from '../../shared/basics/plainLine';
import { isHeld, lockFolder, locksIn, type FolderLock } from '../basics/folderLock';
import { cannotWrite, isSystemError } from './fileCalls';

export type ResultKind = 'run' | 'sweep';

/**
 * Locks a run or sweep against recording or deletion by others. Reading and labelling need no lock.
 *
 * @returns the lock to pass to `unlock`
 * @throws LabError `busy` if the folder is locked, `no-such-run` if the folder is gone, `io`
 */
export async function lockResult(folder: string, kind: ResultKind): Promise<string> {
  const lock = await lockFolder(folder).catch((error: unknown) => {
    if (!isSystemError(error, 'ENOENT')) throw cannotWrite(folder, error);
    throw new LabError('no-such-run', `That ${kind} no longer exists: it has been deleted.`);
  });
  if (typeof lock === 'string') return lock;
  throw lockedBy(lock, folder, kind);
}

/** Checks for a lock without taking one, which a full disk may not allow. @throws LabError `busy` */
export async function requireUnlocked(folder: string, kind: ResultKind): Promise<void> {
  const lock = (await locksIn(folder)).find(isHeld);
  if (lock !== undefined) throw lockedBy(lock, folder, kind);
}

function lockedBy(lock: FolderLock, folder: string, kind: ResultKind): LabError {
  const result = `${capitalised(kind)} ${basename(folder)}`;
  const activity = kind === 'run' ? 'being measured' : 'already running';
  return new LabError(
    'busy',
    lock.owner === 'running'
      ? `${result} is ${activity} in process ${lock.pid}: stop it, or wait until it ends.`
      : `${result} is locked by process ${lock.pid} on another machine or container (${plainLine(lock.host) || 'name unknown'}). If it is not running there, or this folder is a copy, delete ${lock.path} and try again.`,
  );
}

/** Returns true if a running local process has locked the folder. Remote locks may be stale and are ignored. */
export async function isBeingWritten(folder: string): Promise<boolean> {
  return (await locksIn(folder).catch(() => [])).some(({ owner }) => owner === 'running');
}
