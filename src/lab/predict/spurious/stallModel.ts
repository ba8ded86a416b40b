import { sumSimple as sum } from 'simple-statistics';
import { longerThan } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import type { MeasuredStalls } from '../../../shared/delays/measuredStalls';
import type { Stalls } from '../../../shared/cluster/machineSettings';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { waitQuantile, withAppends, type ElectionRules } from '../../../shared/systems/elections';
import type { ClusterDescription } from '../../../shared/predict/description';
import { stabilityRules } from '../electionRules';
import { meanOfFalling } from './quadrature';

/** Assumed daily rate of new terms from restarts and leadership transfers. A lower rate predicts fewer elections. */
export const NEW_TERMS_PER_DAY = 1;

/** Whether PreVote protects a healthy leader, which requires voters to refuse candidates while they hear from it. */
export const isGuarded = ({ preVote, refuses }: ElectionRules): boolean => preVote && refuses !== null;

/** The longest pause that cannot depose a leader on a healthy network, even if it begins just before a heartbeat. */
export function survivesPauseMs(given: ElectionRules): number {
  const rules = withAppends(given);
  return Math.max(0, Math.min(waitQuantile(rules.follower, 0), ownLimitMs(rules)) - rules.heartbeatMs);
}

/**
 * Returns the elections per day that each source of stalls causes.
 *
 * A stalled leader sends no heartbeats, so the silence lasts for the stall plus the time since the previous heartbeat.
 * The first follower to time out campaigns, and the others, equally without heartbeats, vote for it. A stalled follower
 * finds its own timeout expired, which also counts unless PreVote blocks it or it counts ticks, which stop during a
 * stall.
 *
 * Followers that keep their timeouts redraw them only in a new term. Terms with long timeouts last longer, so each draw
 * is weighted by the expected length of its term.
 *
 * @param otherTermsPerDay rate of new terms from other causes; Infinity gives the rate just after a draw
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

/** Returns the spurious elections per day that the measured stalls cause among built-in nodes. */
export function measuredStallsPerDay(cluster: ClusterDescription, stalls: MeasuredStalls): number {
  const followers = cluster.nodes - 1;
  return followers === 0 ? 0 : measuredElectionsPerDay(stabilityRules(cluster), followers, stalls);
}

/**
 * Returns the elections per day that measured stalls cause among built-in nodes. Only the leader's stalls count: after
 * a stall, a follower reads the heartbeats in its socket before it checks its timer.
 *
 * The stalls may have been measured at another heartbeat interval. A heartbeat that was L late at interval I implies
 * moments with L, L − I, L − 2I, … of the stall remaining, each representing a time I. With interval H and timeout T, a
 * stall causes an election if a heartbeat is due while between T − H and T of it remains.
 */
export function measuredElectionsPerDay(
  rules: ElectionRules,
  followers: number,
  { observedMs, lateHeartbeats }: MeasuredStalls,
): number {
  const { heartbeatMs, follower } = rules;
  const [minMs, lastMs] = [waitQuantile(follower, 0), Math.min(ownLimitMs(rules), waitQuantile(follower, 1))];
  const noTimeoutWithin = (ms: number): number =>
    ms <= minMs ? 1 : Math.max(0, (lastMs - ms) / (lastMs - minMs)) ** followers;
  let stalledMs = 0;
  for (const { lateMs, intervalMs, count } of lateHeartbeats) {
    for (let toGoMs = lateMs; toGoMs + heartbeatMs > minMs; toGoMs -= intervalMs)
      stalledMs += count * intervalMs * (noTimeoutWithin(toGoMs) - noTimeoutWithin(toGoMs + heartbeatMs));
  }
  return ((stalledMs / heartbeatMs) * MS_PER_DAY) / observedMs;
}

/** The `p`-quantile of the silence that ends a leader's term, ms. */
export function firstTimeoutMs(rules: ElectionRules, followers: number, p: number): number {
  return Math.min(ownLimitMs(rules), waitQuantile(rules.follower, 1 - (1 - p) ** (1 / followers)));
}

/** Returns the length of silence after which a stalled leader steps down by itself, or Infinity if it never does. */
function ownLimitMs({ stepsDown, stepsDownAfterStall = false }: ElectionRules): number {
  return stepsDownAfterStall && stepsDown !== null ? waitQuantile(stepsDown, 0) : Infinity;
}

/** Returns the probability that the gap in heartbeats caused by a stall is longer than `waitMs`. */
export function outlasts(
  { heartbeatMs }: Pick<ElectionRules, 'heartbeatMs'>,
  duration: Distribution,
  waitMs: number,
): number {
  return meanOfFalling((phase) => longerThan(waitMs - heartbeatMs * (1 - phase), duration));
}
