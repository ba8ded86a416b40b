import type { LogIndex } from '../../shared/basics/ids';
import { renewPromise } from './lease';
import type { RaftState } from './state';
import type { AppendEntries, InstallSnapshot } from './types';

/** Maximum number of out-of-order AppendEntries that a follower buffers. Matches the leader's in-flight limit. */
const MAX_EARLY_APPENDS = 1024;

/** AppendEntries RPC, receiver implementation (Figure 2). The caller has handled higher terms. */
export function handleAppendEntries(state: RaftState, message: AppendEntries): void {
  // 1. "Reply false if term < currentTerm" (§5.1).
  if (message.term < state.currentTerm) {
    refuse(state, message, message);
    return;
  }
  // By Election Safety no other server can lead this term, so a leader ignores the message.
  if (state.role === 'leader') return;
  recogniseLeader(state, message);
  // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3).
  const { from: leader, prevLogIndex, prevLogTerm } = message;
  if (!state.log.matches(prevLogIndex, prevLogTerm)) {
    state.effects.facts.push({ type: 'appendRefused', leader, prevLogIndex });
    keepEarly(state, message);
    const first = state.earlyAppends[0];
    refuse(state, message, first !== undefined && first.prevLogIndex < prevLogIndex ? first : message);
    return;
  }
  accept(state, message);
}

/** Accepts the sender as leader of the current term and resets the election timer (§5.2). */
export function recogniseLeader(state: RaftState, message: AppendEntries | InstallSnapshot): void {
  renewPromise(state, message);
  if (state.role !== 'follower') state.becomeFollower('leaderFound', message.from);
  else if (state.leader === message.from) {
    heardLeader(state);
    return;
  }
  state.leader = message.from;
  state.effects.facts.push({ type: 'leaderRecognised', leader: message.from, term: message.term });
  heardLeader(state);
}

function heardLeader(state: RaftState): void {
  state.lastLeaderContactMs = state.nowMs;
  state.resetElectionTimer();
}

/** Stores the message's entries and any buffered ones that now follow them, then replies with success. */
function accept(state: RaftState, message: AppendEntries): void {
  let { leaderCommit } = message;
  let lastNewIndex = storeEntries(state, message);
  for (
    let next = state.earlyAppends[0];
    next !== undefined && next.prevLogIndex <= lastNewIndex;
    next = state.earlyAppends[0]
  ) {
    // The buffered message is from the same leader and the logs now match up to it, so handle it as if it just arrived.
    lastNewIndex = Math.max(lastNewIndex, storeEntries(state, next));
    leaderCommit = Math.max(leaderCommit, next.leaderCommit);
    state.earlyAppends.shift();
  }
  // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
  state.setCommitIndex(Math.min(leaderCommit, lastNewIndex));
  reply(state, message, true, lastNewIndex, lastNewIndex);
}

/**
 * AppendEntries steps 3 and 4: deletes conflicting entries, appends new ones and keeps matching ones (§5.3).
 * @returns the index of the message's last entry, or `prevLogIndex` if it has no entries
 */
function storeEntries(state: RaftState, message: AppendEntries): number {
  const { log, effects } = state;
  let index = message.prevLogIndex;
  for (const entry of message.entries) {
    index += 1;
    if (index <= log.lastIndex) {
      if (log.matches(index, entry.term)) continue;
      if (index <= state.commitIndex) {
        throw new Error(`entry ${index} is committed and would be overwritten by leader ${message.from}`);
      }
      log.truncateFrom(index);
      state.durableIndex = Math.min(state.durableIndex, index - 1);
    }
    log.append(entry);
    effects.logChangedFrom = Math.min(effects.logChangedFrom, index);
  }
  return index;
}

/** Buffers an AppendEntries that arrived out of order. It is still refused, but the leader need not resend it. */
function keepEarly(state: RaftState, message: AppendEntries): void {
  if (message.entries.length === 0) return;
  const { earlyAppends } = state;
  const after = earlyAppends.findLastIndex(({ prevLogIndex }) => prevLogIndex <= message.prevLogIndex);
  if (earlyAppends[after]?.prevLogIndex === message.prevLogIndex) return;
  earlyAppends.splice(after + 1, 0, message);
  if (earlyAppends.length > MAX_EARLY_APPENDS) earlyAppends.pop();
}

/**
 * Refuses `message`, with a hint of the last index at which the logs can match.
 * @param lacking the AppendEntries whose `prevLogIndex` is reported as not matching
 */
function refuse(state: RaftState, message: AppendEntries, lacking: AppendEntries): void {
  const { prevLogIndex, prevLogTerm } = lacking;
  const hintIndex = state.log.lastPossibleMatch(prevLogIndex, prevLogTerm);
  reply(state, message, false, prevLogIndex, hintIndex);
}

export function reply(
  state: RaftState,
  message: AppendEntries | InstallSnapshot,
  success: boolean,
  index: LogIndex,
  hintIndex: LogIndex,
): void {
  state.effects.sendOncePersisted.push({
    type: 'AppendEntriesReply',
    from: state.id,
    to: message.from,
    term: state.currentTerm,
    success,
    index,
    hintIndex,
    hintTerm: state.log.termAt(hintIndex),
    round: roundToAnswer(state, message),
  });
}

/**
 * Returns the message's round (sequence number) to echo in the reply, or 0 if its term is stale. Rounds reset on
 * restart, so echoing an old term's round could wrongly confirm reads of a re-elected leader.
 */
export function roundToAnswer(state: RaftState, { term, round }: AppendEntries | InstallSnapshot): number {
  return term < state.currentTerm ? 0 : round;
}
