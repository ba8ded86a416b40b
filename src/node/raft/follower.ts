import type { LogIndex } from '../../shared/basics/ids';
import { renewPromise } from './lease';
import type { RaftState } from './state';
import type { AppendEntries, InstallSnapshot } from './types';

/** AppendEntries that are kept at most. A leader has no more on their way to one follower. */
const MAX_EARLY_APPENDS = 1024;

/** AppendEntries RPC, receiver implementation (Figure 2). The caller has dealt with higher terms. */
export function handleAppendEntries(state: RaftState, message: AppendEntries): void {
  // 1. "Reply false if term < currentTerm" (§5.1).
  if (message.term < state.currentTerm) {
    refuse(state, message, message);
    return;
  }
  // Election Safety: nobody else can lead this term. Whoever says so is not to be answered.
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

/** §5.2: a leader of a term at least as high as mine is legitimate; hearing it resets the election timer. */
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

/** Takes the entries, and all that came early and follow on them. */
function accept(state: RaftState, message: AppendEntries): void {
  let { leaderCommit } = message;
  let lastNewIndex = storeEntries(state, message);
  for (
    let next = state.earlyAppends[0];
    next !== undefined && next.prevLogIndex <= lastNewIndex;
    next = state.earlyAppends[0]
  ) {
    // It is from the same leader, and the logs match up to there. So it counts as if it came now.
    lastNewIndex = Math.max(lastNewIndex, storeEntries(state, next));
    leaderCommit = Math.max(leaderCommit, next.leaderCommit);
    state.earlyAppends.shift();
  }
  // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
  state.setCommitIndex(Math.min(leaderCommit, lastNewIndex));
  reply(state, message, true, lastNewIndex, lastNewIndex);
}

/**
 * 3. and 4.: delete what conflicts, append what is new; entries already there stay untouched (§5.3).
 * @returns the index of the last entry that the message has, or of the one that it follows on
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

/** Datagrams overtake each other. Entries that come too early are refused, but kept, so they are not sent again. */
function keepEarly(state: RaftState, message: AppendEntries): void {
  if (message.entries.length === 0) return;
  const { earlyAppends } = state;
  const after = earlyAppends.findLastIndex(({ prevLogIndex }) => prevLogIndex <= message.prevLogIndex);
  if (earlyAppends[after]?.prevLogIndex === message.prevLogIndex) return;
  earlyAppends.splice(after + 1, 0, message);
  if (earlyAppends.length > MAX_EARLY_APPENDS) earlyAppends.pop();
}

/** @param lacking the AppendEntries whose `prevLogIndex` the log has not reached */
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

/** A server that restarts counts its rounds anew. If it leads again, one of an older term would confirm its reads. */
export function roundToAnswer(state: RaftState, { term, round }: AppendEntries | InstallSnapshot): number {
  return term < state.currentTerm ? 0 : round;
}
