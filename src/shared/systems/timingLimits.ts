import { duration } from '../basics/format';
import { MAX_TIMEOUT_MS, timingSchema, type Timing } from '../cluster/settings';
import { configuredTimeoutMs, nearestTiming, type ElectionRules } from './elections';

/** This file has the limits on another system's timing. The models take longer waits than the lab's clusters do. */

/** Covers the longest timeout in hashicorp/raft, whose followers wait up to three times as long. */
const LONGEST_WAIT_MS = 3 * MAX_TIMEOUT_MS;

/** Returns the limit of the models that a setting breaks, as a clause, or null if the setting can be judged. */
export function whyNotModelled(elections: ElectionRules): string | null {
  const timing = nearestTiming(elections);
  const timeoutMs = configuredTimeoutMs(elections);
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs } = timing;
  if (timeoutMs > MAX_TIMEOUT_MS)
    return `that is an election timeout of ${timeoutMs} ms, and the lab supports at most ${MAX_TIMEOUT_MS} ms`;
  if (maxMs > LONGEST_WAIT_MS)
    return `a server can wait ${Math.round(maxMs)} ms, and the lab supports at most ${LONGEST_WAIT_MS} ms`;
  return timingSchema.safeParse(cutToRunnable(timing)).success
    ? null
    : `a server can wait as little as ${duration(minMs)}, with a heartbeat every ${duration(heartbeatMs)}, and the lab needs a wait of at least 1 ms and an interval from 0.5 to ${MAX_TIMEOUT_MS} ms`;
}

/** Returns why the lab's clusters cannot run a timing that the models take, as a sentence, or null if they can. */
export function whyNotRunnable({ electionTimeoutMaxMs: maxMs }: Timing): string | null {
  return maxMs > MAX_TIMEOUT_MS
    ? `With this setting a server waits up to ${Math.round(maxMs)} ms, and the lab’s clusters wait at most ${MAX_TIMEOUT_MS} ms.`
    : null;
}

export function cutToRunnable(timing: Timing): Timing {
  return { ...timing, electionTimeoutMaxMs: Math.min(MAX_TIMEOUT_MS, timing.electionTimeoutMaxMs) };
}
