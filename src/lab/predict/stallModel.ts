import { sumSimple as sum } from 'simple-statistics';
import { longerThan } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import type { MeasuredStalls } from '../../shared/delays/measuredStalls';
import { MS_PER_DAY } from '../../shared/basics/quantity';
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
/** Where timeouts are kept, the rare long ones matter too: a term with them lasts longest. */
const KEPT_TIMEOUTS = [
  ...gridOf(16).map(({ at, weight }) => ({ at: at / 2, weight: weight / 2 })),
  ...gridOf(16).map(({ at, weight }) => ({ at: 1 - at / 2, weight: weight / 2 })),
];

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
  const draws = (rules.keepsTimeout ? KEPT_TIMEOUTS : TIMEOUTS).map(({ at, weight }) => {
    const firstMs = firstTimeoutMs(rules, followers, at);
    const rates = sources.map((stalls) => {
      if (stalls === undefined || stalls.perDay === 0) return 0;
      const ofFollower = disturbs ? outlasts(rules, stalls.duration, waitQuantile(rules.follower, at)) : 0;
      return stalls.perDay * (outlasts(rules, stalls.duration, firstMs) + followers * ofFollower);
    });
    return { rates, time: rules.keepsTimeout ? weight / (1 + sum(rates) / otherTermsPerDay) : weight };
  });
  const total = sum(draws.map(({ time }) => time));
  return sources.map((_, i) => sum(draws.map(({ rates, time }) => time * (rates[i] ?? 0))) / total);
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
  const { heartbeatMs } = rules;
  const stalledMsBeyond = (toGoMs: number): number =>
    sum(
      lateHeartbeats.map(
        ({ lateMs, intervalMs, count }) =>
          count * intervalMs * Math.ceil(Math.max(0, lateMs - toGoMs) / intervalMs),
      ),
    );
  const elections = TIMEOUTS.map(({ at, weight }) => {
    const timeoutMs = firstTimeoutMs(rules, followers, at);
    return (weight * (stalledMsBeyond(timeoutMs - heartbeatMs) - stalledMsBeyond(timeoutMs))) / heartbeatMs;
  });
  return (sum(elections) * MS_PER_DAY) / observedMs;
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
  let probability = 0;
  for (const { at, weight } of PHASES)
    probability += weight * longerThan(waitMs - heartbeatMs * (1 - at), duration);
  return probability;
}
