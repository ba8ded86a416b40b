import { roundBetween } from '../basics/roundNumbers';
import { awaitedTimeoutMs } from '../experiment/awaitedTimeout';
import type { Experiment } from '../experiment/experiment';

/** Time limits of the measurements that Live starts, ms, for maximum election timeouts up to `USUAL_MAX_MS`. */
const USUAL_LIMIT_MS = { fast: 30_000, other: 600_000 } as const;
const USUAL_MAX_MS = 1500;
const MINUTE_MS = 60_000;
/** The time up to which a comparison continues while it lacks trials, unless its usual limit is longer. */
const CONTINUED_MS = 2 * MINUTE_MS;

/**
 * Returns the time limit of a quick measurement or a comparison, ms. A trial lasts a few election timeouts, so the limit
 * grows with the longest one that a trial awaits, to a round number of minutes.
 *
 * @param experiments one per measured range
 */
export function timeLimitMs(fast: boolean | undefined, experiments: readonly Experiment[]): number {
  const usualMs = USUAL_LIMIT_MS[fast === true ? 'fast' : 'other'];
  const minutes = (usualMs * Math.max(...experiments.map(awaitedTimeoutMs))) / USUAL_MAX_MS / MINUTE_MS;
  if (minutes * MINUTE_MS <= usualMs) return usualMs;
  return MINUTE_MS * Math.ceil(roundBetween(minutes, 2 * minutes, [1, 1.5, 2, 3, 4, 5, 7])[0] ?? minutes);
}

/** Returns the time limit of a comparison that may continue past its usual limit, ms. */
export function continuedLimitMs(usualMs: number): number {
  return Math.max(usualMs, CONTINUED_MS);
}

/**
 * Returns the trials that each range gets before a comparison may end early: 100 trials give a p99, and 500 also its
 * confidence interval.
 */
export function comparedTrials(fast: boolean | undefined): number {
  return fast === true ? 500 : 100;
}
