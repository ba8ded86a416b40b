import { sumSimple as sum } from 'simple-statistics';
import { longerThan } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import type { MeasuredStalls } from '../../shared/delays/measuredStalls';
import { MS_PER_DAY } from '../../shared/basics/quantity';
import { waitQuantile, type ElectionRules } from '../../shared/systems/elections';
import { meanOfFalling } from './quadrature';

/** An assumption: restarts and leadership transfers begin a new term this often. Fewer would predict fewer elections. */
export const NEW_TERMS_PER_DAY = 1;

export interface Stalls {
  /** Of each server. */
  readonly perDay: number;
  readonly duration: Distribution;
}

/** PreVote refuses a candidate only where voters remember that they hear their leader. */
export const isGuarded = ({ preVote, refuses }: ElectionRules): boolean => preVote && refuses !== null;

/** The longest pause that cannot depose a leader on a healthy network, even if it begins just before a heartbeat. */
export function survivesPauseMs(rules: ElectionRules): number {
  return Math.max(0, Math.min(waitQuantile(rules.follower, 0), ownLimitMs(rules)) - rules.heartbeatMs);
}

/**
 * The elections per day that each source of stalls causes.
 *
 * A stalled leader sends no heartbeats. The silence lasts for the stall and the part of the interval before it. The
 * first follower to time out stands for election, and the others, which hear nothing either, vote for it. A follower
 * that stalls finds its own timeout over; without PreVote that counts too. One that counts ticks counts none meanwhile.
 *
 * Followers that keep their timeouts draw again only in a new term. Terms with long timeouts last longer, so each draw is
 * weighted by the expected length of its term.
 *
 * @param otherTermsPerDay new terms for other reasons; Infinity: the rate just after a draw
 */
export function electionsPerDay(
  rules: ElectionRules,
  followers: number,
  sources: readonly (Stalls | undefined)[],
  otherTermsPerDay: number,
): number[] {
  const disturbs = !isGuarded(rules) && rules.follower.kind !== 'ticks';
  const rateAt = (stalls: Stalls | undefined, u: number): number => {
    if (stalls === undefined || stalls.perDay === 0) return 0;
    const ofLeader = outlasts(rules, stalls.duration, firstTimeoutMs(rules, followers, u));
    const ofFollower = disturbs ? outlasts(rules, stalls.duration, waitQuantile(rules.follower, u)) : 0;
    return stalls.perDay * (ofLeader + followers * ofFollower);
  };
  if (!rules.keepsTimeout) return sources.map((stalls) => meanOfFalling((u) => rateAt(stalls, u)));
  const termLength = (u: number): number =>
    1 / (1 + sum(sources.map((stalls) => rateAt(stalls, u))) / otherTermsPerDay);
  const meanLength = meanOfFalling((u) => termLength(1 - u));
  return sources.map((stalls) => meanOfFalling((u) => rateAt(stalls, u) * termLength(u)) / meanLength);
}

/**
 * The elections per day that measured stalls cause among the built-in nodes. Only the leader's stalls count: after a
 * stall, a follower reads the heartbeats in its socket before it looks at its timer.
 *
 * The stalls may have been measured at another heartbeat interval. A heartbeat that was L late at interval I shows that
 * the leader was stalled at moments with L, L − I, L − 2I, … still to go, each of which stands for a time I. With
 * interval H and timeout T, a stall causes an election if a heartbeat falls due while between T − H and T are to go.
 */
export function measuredElectionsPerDay(
  rules: ElectionRules,
  followers: number,
  { observedMs, lateHeartbeats }: MeasuredStalls,
): number {
  const { heartbeatMs, follower } = rules;
  const [minMs, maxMs] = [waitQuantile(follower, 0), waitQuantile(follower, 1)];
  const noTimeoutWithin = (ms: number): number =>
    ms <= minMs ? 1 : Math.max(0, (maxMs - ms) / (maxMs - minMs)) ** followers;
  let stalledMs = 0;
  for (const { lateMs, intervalMs, count } of lateHeartbeats) {
    for (let toGoMs = lateMs; toGoMs + heartbeatMs > minMs; toGoMs -= intervalMs)
      stalledMs += count * intervalMs * (noTimeoutWithin(toGoMs) - noTimeoutWithin(toGoMs + heartbeatMs));
  }
  return ((stalledMs / heartbeatMs) * MS_PER_DAY) / observedMs;
}

/** The `p`-quantile of the silence that ends a leader's term, ms. */
function firstTimeoutMs(rules: ElectionRules, followers: number, p: number): number {
  return Math.min(ownLimitMs(rules), waitQuantile(rules.follower, 1 - (1 - p) ** (1 / followers)));
}

/** The silence after which a stalled leader steps down by itself. */
function ownLimitMs({ stepsDown, stepsDownAfterStall = false }: ElectionRules): number {
  return stepsDownAfterStall && stepsDown !== null ? waitQuantile(stepsDown, 0) : Infinity;
}

/** The probability that the silence around a stall outlasts a wait. */
function outlasts({ heartbeatMs }: ElectionRules, duration: Distribution, waitMs: number): number {
  return meanOfFalling((phase) => longerThan(waitMs - heartbeatMs * (1 - phase), duration));
}
