import type { Redis } from 'ioredis';
import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { PREFIX } from './queueKeys';
import { repeat } from './repeat';

const CHECK_MS = 1000;
/** Consecutive checks without an OOM error before Redis counts as free. Near its limit, only some writes fail. */
const CLEAN_CHECKS = 5;

export const QUEUE_IS_FULL = 'The queue is full (Redis has reached maxmemory)';
export const MAKE_ROOM = 'raise maxmemory, or free memory in Redis';

export function isOutOfMemory(error: unknown): boolean {
  const causes: unknown = error instanceof Error && 'previousErrors' in error ? error.previousErrors : [];
  return (
    messageOf(error).includes('OOM command not allowed') ||
    (Array.isArray(causes) && causes.some(isOutOfMemory))
  );
}

export async function isFull(redis: Redis): Promise<boolean> {
  return redis.set(`${PREFIX}:probe`, '', 'PX', CHECK_MS).then(() => false, isOutOfMemory);
}

/**
 * Polls Redis and reports through `say` an unsafe eviction policy, running out of memory, and recovering from it.
 * Returns a function that stops polling.
 */
export function watchMemory(redis: Redis, say: (text: string) => void): () => void {
  let policy = 'noeviction';
  let refusals: number | null = null;
  let checksLeft = 0;
  return repeat(CHECK_MS, async () => {
    const [info, isRefused] = await Promise.all([redis.info(), isFull(redis)]);
    const policyNow = /^maxmemory_policy:(\S+)/m.exec(info)?.[1] ?? policy;
    if (policyNow !== policy && policyNow !== 'noeviction') {
      say(
        `The queue’s maxmemory-policy is ${plainLine(policyNow)}, so Redis may drop jobs and results when it is full: set it to noeviction.`,
      );
    }
    policy = policyNow;
    // Also check Redis's OOM error count: the small probe may succeed while a worker's larger write fails.
    const refusalsNow = Number(/^errorstat_OOM:count=(\d+)/m.exec(info)?.[1] ?? 0);
    if (isRefused || refusalsNow > (refusals ?? refusalsNow)) {
      if (checksLeft === 0) say(`${QUEUE_IS_FULL}: ${MAKE_ROOM}. Work continues when there is room.`);
      checksLeft = CLEAN_CHECKS;
    } else if (checksLeft > 0) {
      checksLeft -= 1;
      if (checksLeft === 0) say('The queue has room again.');
    }
    refusals = refusalsNow;
  });
}
