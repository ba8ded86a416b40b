import { rename, rm } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Windows refuses to replace, move or delete a file that is open, and virus scanners and indexers open new files for a
 * moment. Every rename and delete goes through here, and is retried for about two seconds.
 */

const RETRY_DELAYS_MS = [0, 5, 10, 20, 40, 80, 160, 320, 640, 800];

/** @param closeTarget closes the caller's own handle on `to`; called only if the system refuses to replace an open file */
export function renameFile(from: string, to: string, closeTarget?: () => Promise<void>): Promise<void> {
  return retryWhileBusy(() => rename(from, to), closeTarget);
}

/** Deletes a file, or a folder with its contents. One that does not exist is no error. */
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

/** How libuv reports a denied access and a sharing violation, and a folder whose files are still being deleted. */
function isBusy(error: unknown): boolean {
  if (!(error instanceof Error && 'code' in error)) return false;
  const isRemoving = 'syscall' in error && error.syscall === 'rmdir';
  return error.code === 'EPERM' || error.code === 'EBUSY' || (isRemoving && error.code === 'ENOTEMPTY');
}
