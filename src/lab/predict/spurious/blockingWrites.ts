import { sumSimple as sum } from 'simple-statistics';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { medianOf } from '../../../shared/delays/delayTail';
import type { ElectionRules } from '../../../shared/systems/elections';
import type { Path } from './heartbeatPath';
import type { Writes } from './heldReplies';
import { meanOfFalling } from './quadrature';
import { firstTimeoutMs, outlasts } from './stallModel';

/**
 * This file calculates how often a leader is deposed that sends nothing until its writes are durable. Its silence lasts
 * for the write, plus the time since its previous message. If it needs replies, those also wait for the followers'
 * writes of the same entry.
 */

/** The time since the previous message is taken to be at least this fraction of the heartbeat interval. */
const SHORTEST_GAP = 1 / 16;

/** The times that the followers take to write an entry, until enough of them have it for a majority. */
export type FollowerWrites = readonly Pick<Path['arrivals'][number], 'ms' | 'weight'>[];

/**
 * Returns the elections per day that the leader's own writes cause.
 *
 * @param preVoteMs the time for which the silence must outlast a follower's timeout
 */
export function blockedPerDay(
  rules: ElectionRules,
  followers: number,
  { perSecond, duration }: Writes,
  ofFollowers: FollowerWrites,
  preVoteMs: number,
): number {
  const deposes = (gapMs: number, earlierWriteMs: number): number => {
    const outlastsMs = (ms: number): number =>
      outlasts({ heartbeatMs: gapMs }, duration, ms + earlierWriteMs);
    return rules.stepsDown === null
      ? meanOfFalling((u) => outlastsMs(firstTimeoutMs(rules, followers, u) + preVoteMs))
      : sum(
          ofFollowers.map(({ ms, weight }) => weight * outlastsMs(firstTimeoutMs(rules, followers, 0) - ms)),
        );
  };
  // Writes that outnumber the heartbeats follow each other closely, and the previous message waited for one too. Each
  // doubling of the rate is added with half the gap of the one before, so that more writes never give fewer elections.
  let [electionsPerSecond, counted] = [0, 0];
  for (let share = 1; counted < perSecond; share /= 2) {
    const gapMs = share * rules.heartbeatMs;
    const upTo = share > SHORTEST_GAP ? Math.min(perSecond, 1000 / gapMs) : perSecond;
    electionsPerSecond += (upTo - counted) * deposes(gapMs, share === 1 ? 0 : medianOf(duration));
    counted = upTo;
  }
  return (electionsPerSecond * MS_PER_DAY) / 1000;
}
