import type { ClusterSettings } from './settings';

/** How many times slower a cluster may run, so that a person can follow single messages. */
export const SLOW_MOTIONS = [10, 30] as const;
export type SlowMotion = (typeof SLOW_MOTIONS)[number];

/** Why nothing is measured meanwhile. */
export const NOT_IN_SLOW_MOTION = 'Measuring is not possible in slow motion: return to full speed first.';

/** A message on its way for less than this share of an election timeout, and than so many ms, is too quick to see. */
const SEEN_SHARE = 1 / 15;
const SEEN_MS = 15;

/**
 * How long a message takes at least while the cluster runs in slow motion, before it is slowed, ms. Without a delay of
 * their own, links would be as quick as ever.
 */
export function leastSlowLinkMs({
  electionTimeoutMinMs,
}: Pick<ClusterSettings, 'electionTimeoutMinMs'>): number {
  return Math.min(SEEN_MS, electionTimeoutMinMs * SEEN_SHARE);
}
