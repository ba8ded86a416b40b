import type { NodeId } from '../../shared/basics/ids';
import { isResponsive, type Progress } from './progress';
import type { RaftState } from './state';

/**
 * Majority calculations for votes, commits, reads and CheckQuorum, over the voters of the latest configuration. A
 * leader that is being removed does not count itself (thesis §4.2.2).
 */

/** Returns the highest value that a majority has reached, given one value per voter, or `least` if that is higher. */
export function majorityReached(values: readonly number[], least = -Infinity): number {
  if (values.length === 0) return 0;
  let highest = least;
  // Most voters share a few values, so that remembering this bound spares nearly all counts.
  let tooHigh: number | null = null;
  for (const value of values) {
    if (value <= highest || (tooHigh !== null && value >= tooHigh)) continue;
    if (countAtLeast(values, value) > values.length / 2) highest = value;
    else tooHigh = value;
  }
  return highest;
}

function countAtLeast(values: readonly number[], least: number): number {
  let count = 0;
  for (const value of values) if (value >= least) count += 1;
  return count;
}

/**
 * Collects one value per voter on the leader.
 * @param own the leader's own value, included only if it is a voter
 * @param of returns a follower's value
 */
export function valuesOfVoters(
  state: RaftState,
  own: number,
  of: (follower: Progress) => number,
): readonly number[] {
  const values = state.isVoter ? [own] : [];
  for (const follower of state.progress) if (follower.isVoter) values.push(of(follower));
  return values;
}

/** True if `servers` are a majority of the voters. The caller must pass only voters. */
export function areMajority(state: RaftState, servers: readonly NodeId[]): boolean {
  return servers.length > state.configuration.voters.length / 2;
}

/** True if the leader could commit with `voters` as the configuration, because a majority of them is responsive. */
export function hasResponsiveMajority(
  { id, progress, nowMs }: RaftState,
  voters: readonly NodeId[],
): boolean {
  const responsive = progress
    .filter((follower) => isResponsive(follower, nowMs))
    .map((follower) => follower.id);
  return voters.filter((voter) => voter === id || responsive.includes(voter)).length > voters.length / 2;
}

export function rulesOutMajority(state: RaftState, against: readonly NodeId[]): boolean {
  return against.length >= state.configuration.voters.length / 2;
}
