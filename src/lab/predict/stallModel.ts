import { longerThan } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import { waitQuantile, type ElectionRules } from '../../shared/systems/elections';

/**
 * Points and weights for an average over 0 to 1, denser near 0. Stalls that barely outlast the shortest timeout still
 * matter when there are thousands per day, and an even grid misses them.
 */
function gridOf(points: number): readonly { readonly at: number; readonly weight: number }[] {
  return Array.from({ length: points }, (_, i) => ({
    at: ((i + 0.5) / points) ** 2,
    weight: (2 * i + 1) / points ** 2,
  }));
}
const TIMEOUTS = gridOf(24);
const PHASES = gridOf(8);

/** PreVote refuses a candidate only where voters remember that they hear their leader. */
export const isGuarded = ({ preVote, refuses }: ElectionRules): boolean => preVote && refuses !== null;

/** The longest pause that cannot depose a leader on a healthy network, even if it begins just before a heartbeat. */
export function survivesPauseMs(rules: ElectionRules): number {
  return Math.max(0, Math.min(waitQuantile(rules.follower, 0), ownLimitMs(rules)) - rules.heartbeatMs);
}

/**
 * The elections to expect when each server stalls once.
 *
 * A stalled leader sends no heartbeats. The silence lasts for the stall and the part of the interval before it. The
 * first follower to time out stands for election, and the others, which hear nothing either, vote for it. A follower
 * that stalls finds its own timeout over; without PreVote that counts too. One that counts ticks counts none meanwhile.
 */
export function electionsPerStall(rules: ElectionRules, followers: number, duration: Distribution): number {
  const ofLeader = outlasts(rules, duration, followers, ownLimitMs(rules));
  if (isGuarded(rules) || rules.follower.kind === 'ticks') return ofLeader;
  return ofLeader + followers * outlasts(rules, duration, 1, Infinity);
}

/** The silence after which a stalled leader steps down by itself. */
function ownLimitMs({ stepsDown, stepsDownAfterStall = false }: ElectionRules): number {
  return stepsDownAfterStall && stepsDown !== null ? waitQuantile(stepsDown, 0) : Infinity;
}

/** The probability that the silence outlasts the first of so many timeouts, or `limitMs`. */
function outlasts(
  { follower, heartbeatMs }: ElectionRules,
  duration: Distribution,
  timeouts: number,
  limitMs: number,
): number {
  let sum = 0;
  for (const timeout of TIMEOUTS) {
    const firstMs = Math.min(limitMs, waitQuantile(follower, 1 - (1 - timeout.at) ** (1 / timeouts)));
    for (const phase of PHASES) {
      sum += timeout.weight * phase.weight * longerThan(firstMs - heartbeatMs * (1 - phase.at), duration);
    }
  }
  return sum;
}
