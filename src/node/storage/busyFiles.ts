import { rename, rm } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Delays between retries of a rename or delete, about two seconds in total. Windows refuses to replace, move or delete
 * an open file, and virus scanners and indexers briefly open new files.
 */

const RETRY_DELAYS_MS = [0, 5, 10, 20, 40, 80, 160, 320, 640, 800];

/** @param closeTarget closes the caller's own handle on `to`; called only if the system refuses to replace an open file */
export function renameFile(from: string, to: string, closeTarget?: () => Promise<void>): Promise<void> {
  return retryWhileBusy(() => rename(from, to), closeTarget);
}

/** Deletes a file, or a folder with its contents. A missing path is not an error. */
export function removePath(path: string): Promise<void> {
  return retryWhileBusy(() => rm(path, { recursive: true, force: true }));
}

async function retryWhileBusy(change: () => Promise<void>, onBusy?: () => Promise<void>): Promise<void> {
  for (const [attempt, delayMs] of RETRY_DELAYS_MS.entries()) {
    try {
      await change();
      return;
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
    if (attempt === 0) await onBusy?.();
    if (delayMs > 0) await sleep(delayMs);
  }
  await change();
}

/** True if the error may be a temporary lock: access denied, a sharing violation, or a folder with pending deletes. */
function isBusy(error: unknown): boolean {
  if (!(error instanceof Error && 'code' in error)) return false;
  const isRemoving = 'syscall' in error && error.syscall === 'rmdir';
  return error.code === 'EPERM' || error.code === 'EBUSY' || (isRemoving && error.code === 'ENOTEMPTY');
}
