import type { ClusterSettings } from './settings';

/** The available slow-motion factors, which let a user follow individual messages. */
export const SLOW_MOTIONS = [10, 30] as const;
export type SlowMotion = (typeof SLOW_MOTIONS)[number];

export const NOT_IN_SLOW_MOTION = 'Measuring is not possible in slow motion: return to full speed first.';

/** A message is too fast to see if its delay is below both this fraction of the election timeout and `SEEN_MS`. */
const SEEN_SHARE = 1 / 15;
const SEEN_MS = 15;

/**
 * Returns the minimum link delay in slow motion, before scaling, ms. Without it, links with no configured delay would
 * still be instantaneous.
 */
export function leastSlowLinkMs({
  electionTimeoutMinMs,
}: Pick<ClusterSettings, 'electionTimeoutMinMs'>): number {
  return Math.min(SEEN_MS, electionTimeoutMinMs * SEEN_SHARE);
}
