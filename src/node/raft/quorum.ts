import type { NodeId } from '../../shared/basics/ids';
import { isResponsive, type Progress } from './progress';
import type { RaftState } from './state';

/**
 * Majorities, of the voters in the latest configuration. Everything that needs one asks here: votes, commits, reads,
 * CheckQuorum. A leader that is being removed counts only the others (thesis §4.2.2).
 */

/** The highest value that a majority has reached. There is one value for each voter. */
export function majorityReached(values: readonly number[]): number {
  if (values.length === 0) return 0;
  let highest = -Infinity;
  for (const value of values) {
    if (value > highest && countAtLeast(values, value) > values.length / 2) highest = value;
  }
  return highest;
}

function countAtLeast(values: readonly number[], least: number): number {
  let count = 0;
  for (const value of values) if (value >= least) count += 1;
  return count;
}

/**
 * Leader: a value for each voter.
 * @param own this server's
 * @param of a follower's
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

/** Are these a majority of the voters? All of them must be voters. */
export function areMajority(state: RaftState, servers: readonly NodeId[]): boolean {
  return servers.length > state.configuration.voters.length / 2;
}

/** Leader: could it commit if these were the voters? */
export function hasResponsiveMajority(
  { id, progress, nowMs }: RaftState,
  voters: readonly NodeId[],
): boolean {
  const responsive = progress
    .filter((follower) => isResponsive(follower, nowMs))
    .map((follower) => follower.id);
  return voters.filter((voter) => voter === id || responsive.includes(voter)).length > voters.length / 2;
}

/** So many voters are against it that the others are no majority. */
export function rulesOutMajority(state: RaftState, against: readonly NodeId[]): boolean {
  return against.length >= state.configuration.voters.length / 2;
}
