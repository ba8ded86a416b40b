import type { LogIndex } from '../../shared/basics/ids';
import { nextCommitIndex } from './commit';
import { sendWithLease } from './lease';
import { recordAnswer, type Progress } from './progress';
import { valuesOfVoters } from './quorum';
import { beginSnapshot, resendLostParts } from './snapshot';
import type { RaftState } from './state';
import type { AppendEntriesReply, Entry } from './types';

/** Entries that a follower has not confirmed, at most. One that is slow or paused has that much to catch up with. */
const MAX_ENTRIES_IN_FLIGHT = 1024;

/** Leader: "append entry to local log" (§5.3); it counts as replicated here once it is durable. */
export function appendToLog(state: RaftState, entry: Entry): void {
  state.log.append(entry);
  state.effects.logChangedFrom = Math.min(state.effects.logChangedFrom, state.log.lastIndex);
}

/** Leader: sends each follower the entries that it lacks, as far as its `Progress` allows. */
export function replicate(state: RaftState): void {
  for (const follower of state.progress) sendEntries(state, follower);
}

/** Leader: one AppendEntries without entries to each follower (§5.2). */
export function sendHeartbeats(state: RaftState): void {
  for (const follower of state.progress) sendHeartbeat(state, follower);
}

/** Leader: to be answered by a majority. Says nothing of what may be lost, as a heartbeat does. */
export function askFollowers(state: RaftState): void {
  const oldest = state.log.base.index + 1;
  for (const follower of state.progress)
    sendAppend(state, follower, Math.max(follower.nextIndex, oldest), []);
}

/** The follower refuses it when entries were lost, and is then sent them again. */
export function sendHeartbeat(state: RaftState, follower: Progress): void {
  follower.awaitingProbe = false;
  follower.resentIndex = 0;
  // Before the log's base no entry's term is known.
  const oldest = state.log.base.index + 1;
  sendAppend(state, follower, Math.max(follower.nextIndex, oldest), []);
  if (follower.sending !== null) resendLostParts(state, follower);
  else if (follower.nextIndex < oldest) beginSnapshot(state, follower);
}

/** "If last log index ≥ nextIndex for a follower: send AppendEntries with log entries starting at nextIndex". */
export function sendEntries(state: RaftState, follower: Progress): void {
  const { log } = state;
  if (follower.sending !== null) return;
  if (follower.nextIndex <= log.base.index) {
    beginSnapshot(state, follower);
    return;
  }
  if (follower.probing) {
    if (follower.awaitingProbe) return;
    follower.awaitingProbe = true;
    sendBatch(state, follower, follower.nextIndex, log.lastIndex);
    return;
  }
  while (
    follower.nextIndex <= log.lastIndex &&
    follower.nextIndex - follower.matchIndex <= MAX_ENTRIES_IN_FLIGHT
  ) {
    follower.nextIndex = sendBatch(state, follower, follower.nextIndex, log.lastIndex);
  }
}

/** As many entries from `from` up to `to` as a datagram holds. Returns the index after them. */
function sendBatch(state: RaftState, follower: Progress, from: LogIndex, to: LogIndex): LogIndex {
  const entries = state.log.batch(from, to, state.maxAppendBytes);
  sendAppend(state, follower, from, entries);
  return from + entries.length;
}

/** @param from index of the first entry, or of the one that would be next */
function sendAppend(state: RaftState, follower: Progress, from: LogIndex, entries: readonly Entry[]): void {
  const prevLogIndex = from - 1;
  state.round += 1;
  follower.commitSent = state.commitIndex;
  sendWithLease(state, {
    type: 'AppendEntries',
    from: state.id,
    to: follower.id,
    term: state.currentTerm,
    prevLogIndex,
    prevLogTerm: state.log.termAt(prevLogIndex),
    entries,
    leaderCommit: state.commitIndex,
    round: state.round,
  });
}

/** Leader: a follower's answer. The caller has dealt with higher terms. */
export function handleAppendEntriesReply(state: RaftState, message: AppendEntriesReply): void {
  if (state.role !== 'leader' || message.term < state.currentTerm) return;
  const follower = state.progress.find((peer) => peer.id === message.from);
  if (follower === undefined) return;
  recordAnswer(follower, message.round, state.nowMs, state.timing);
  if (message.success) acceptMatch(state, follower, message);
  else handleRefusal(state, follower, message);
}

/** "If successful: update nextIndex and matchIndex for follower" (§5.3). */
function acceptMatch(state: RaftState, follower: Progress, message: AppendEntriesReply): void {
  // An index beyond the log cannot have come from what this leader sent.
  if (message.index > state.log.lastIndex) return;
  if (message.index > follower.matchIndex) {
    follower.matchIndex = message.index;
    follower.matchRound = state.round;
    follower.nextIndex = Math.max(follower.nextIndex, message.index + 1);
    if (message.index > state.commitIndex) advanceCommitIndex(state);
  }
  if (
    follower.sending !== null &&
    message.index >= Math.min(follower.sending.snapshot.index, state.log.base.index)
  )
    follower.sending = null;
  if (follower.probing && message.index >= follower.nextIndex - 1) {
    follower.probing = false;
    follower.awaitingProbe = false;
    follower.nextIndex = message.index + 1;
  }
  sendEntries(state, follower);
  sendCommit(state, follower);
}

/** A follower that has all entries learns the commit index, unless the next entries are about to bring it. */
function sendCommit(state: RaftState, follower: Progress): void {
  if (state.moreFollow) return;
  const caughtUp = follower.sending === null && follower.nextIndex - 1 === follower.matchIndex;
  if (caughtUp && follower.commitSent < state.commitIndex)
    sendAppend(state, follower, follower.nextIndex, []);
}

function handleRefusal(state: RaftState, follower: Progress, message: AppendEntriesReply): void {
  // It lacks what the snapshot has.
  if (follower.sending !== null) return;
  if (message.index <= follower.matchIndex) {
    // It refuses what it has confirmed. Either the refusal is late, or the disk was lost and nothing is known of the log.
    if (message.round <= follower.matchRound) return;
    follower.matchIndex = 0;
    backUp(state, follower, message);
  } else if (!follower.probing) {
    sendMissing(state, follower, message);
  } else if (message.index < follower.nextIndex) {
    // Lower than what was probed: the follower keeps early entries, and misses the one before them.
    backUp(state, follower, message);
  }
}

/** "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry", a term at a time (§5.3). */
function backUp(
  state: RaftState,
  follower: Progress,
  { index, hintIndex, hintTerm }: AppendEntriesReply,
): void {
  const lastShared = state.log.lastPossibleMatch(hintIndex, hintTerm);
  follower.nextIndex = Math.max(follower.matchIndex, Math.min(lastShared, index - 1)) + 1;
  follower.probing = true;
  follower.awaitingProbe = false;
  sendEntries(state, follower);
}

/** Sends entries again, once, that are lost or late. The follower keeps those that came after them. */
function sendMissing(
  state: RaftState,
  follower: Progress,
  { index, hintIndex, hintTerm }: AppendEntriesReply,
): void {
  // Entries of this term are this leader's. Older ones may conflict with its log.
  const has = hintTerm === state.currentTerm ? Math.min(hintIndex, index - 1) : 0;
  const to = Math.min(index, follower.nextIndex - 1);
  let next = Math.max(has, follower.matchIndex, follower.resentIndex) + 1;
  if (next <= state.log.base.index) {
    beginSnapshot(state, follower);
    return;
  }
  while (next <= to) next = sendBatch(state, follower, next, to);
  follower.resentIndex = Math.max(follower.resentIndex, to);
}

/** Leader: commits what a majority has (§5.3, §5.4.2) and tells the followers that have all entries. */
export function advanceCommitIndex(state: RaftState): void {
  const matchIndexes = valuesOfVoters(state, state.durableIndex, (follower) => follower.matchIndex);
  const next = nextCommitIndex(
    matchIndexes,
    (index) => state.log.termAt(index),
    state.currentTerm,
    state.commitIndex,
  );
  if (!state.setCommitIndex(next) || state.moreFollow) return;
  for (const follower of state.progress) {
    const caughtUp = follower.nextIndex - 1 === follower.matchIndex;
    if (caughtUp && !follower.probing) sendAppend(state, follower, follower.nextIndex, []);
  }
}
