import { randomInt } from 'node:crypto';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { removePath } from '../../node/storage/busyFiles';
import { cached } from '../../shared/basics/cache';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { lockFolder, unlock } from '../basics/folderLock';
import { cannotWrite } from './fileCalls';

/** Wait before breaking an edit lock, ms. Edits are brief, so a lock held this long is taken to be abandoned. */
const ABANDONED_MS = 10_000;
const MAX_RETRY_MS = 20;

/** This process's pending edits, by file path. */
const queues = new Map<string, SerialQueue>();

/**
 * Runs `edit`, which reads and rewrites a file, under a lock that excludes other edits of that file, also by other
 * processes. A lock still held after `ABANDONED_MS` of waiting is broken.
 * @throws LabError `io`, or the error of `edit`
 */
export async function editFile<T>(path: string, edit: () => Promise<T>): Promise<T> {
  const queue = cached(queues, path, () => new SerialQueue());
  try {
    return await queue.run(async () => {
      const lock = await acquire(dirname(path)).catch((error: unknown) => {
        throw cannotWrite(path, error);
      });
      return edit().finally(() => unlock(lock));
    });
  } finally {
    if (queue.isIdle && queues.get(path) === queue) queues.delete(path);
  }
}

async function acquire(folder: string): Promise<string> {
  let waiting = { path: '', sinceMs: 0 };
  for (;;) {
    const lock = await lockFolder(folder, 'edit');
    if (typeof lock === 'string') return lock;
    if (lock.path !== waiting.path) waiting = { path: lock.path, sinceMs: performance.now() };
    else if (performance.now() - waiting.sinceMs > ABANDONED_MS) await removePath(lock.path);
    await sleep(1 + randomInt(MAX_RETRY_MS));
  }
}
