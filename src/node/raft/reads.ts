import { leaseRound } from './lease';
import { majorityReached, valuesOfVoters } from './quorum';
import { askFollowers } from './replication';
import type { RaftState } from './state';

/**
 * Queues linearizable reads, which need no log entry (thesis §6.4). The leader serves them at its commit index once it
 * has confirmed its leadership, either by a lease or by a majority replying to a message sent after the request.
 */

export function requestReads(state: RaftState, ids: readonly number[]): void {
  if (state.role === 'leader') state.reads.waiting.push(...ids);
}

/** Confirms pending reads that a lease or a majority's replies now allow. The leader calls this after each step. */
export function confirmReads(state: RaftState): void {
  const { reads, effects } = state;
  if (reads.waiting.length > 0 && knowsCommitted(state) && isAnswered(state, leaseRound(state))) {
    effects.reads = { ids: [...(reads.asked?.ids ?? []), ...reads.waiting], readIndex: state.commitIndex };
    reads.waiting = [];
    reads.asked = null;
  }
  if (reads.asked === null) askForReads(state);
  if (reads.asked === null) return;
  const { round, ids, readIndex } = reads.asked;
  if (!isAnswered(state, round)) return;
  effects.reads = { ids, readIndex };
  reads.asked = null;
  askForReads(state);
}

/** Starts a round of messages to confirm leadership for waiting reads, once an entry of this term is committed. */
function askForReads(state: RaftState): void {
  const { reads, commitIndex: readIndex } = state;
  if (reads.waiting.length === 0 || !knowsCommitted(state)) return;
  reads.asked = { ids: reads.waiting, readIndex, round: state.round + 1 };
  reads.waiting = [];
  askFollowers(state);
}

/** True once an entry of the current term is committed. Until then a leader's commit index may be out of date. */
function knowsCommitted({ log, commitIndex, currentTerm }: RaftState): boolean {
  return log.termAt(commitIndex) === currentTerm;
}

function isAnswered(state: RaftState, round: number): boolean {
  return majorityReached(valuesOfVoters(state, Infinity, (follower) => follower.answeredRound)) >= round;
}
