import type { LogIndex } from '../../shared/basics/ids';
import { nextCommitIndex } from './commit';
import { sendWithLease } from './lease';
import { recordAnswer, type Progress } from './progress';
import { valuesOfVoters } from './quorum';
import { beginSnapshot, resendLostParts } from './snapshot';
import type { RaftState } from './state';
import type { AppendEntriesReply, Entry } from './types';

/** Number of unacknowledged entries at which sending to a follower pauses. Limits a slow follower's backlog. */
const MAX_ENTRIES_IN_FLIGHT = 1024;

/** Appends an entry to the leader's own log (§5.3). The leader's copy counts towards a majority once it is durable. */
export function appendToLog(state: RaftState, entry: Entry): void {
  state.log.append(entry);
  state.effects.logChangedFrom = Math.min(state.effects.logChangedFrom, state.log.lastIndex);
}

/** Sends each follower the entries that it lacks, as far as its `Progress` allows. */
export function replicate(state: RaftState): void {
  for (const follower of state.progress) sendEntries(state, follower);
}

/** Sends an empty AppendEntries to each follower (§5.2). */
export function sendHeartbeats(state: RaftState): void {
  for (const follower of state.progress) sendHeartbeat(state, follower);
}

/** Sends empty AppendEntries to confirm leadership. Unlike a heartbeat, resets no retransmission state. */
export function askFollowers(state: RaftState): void {
  const oldest = state.log.base.index + 1;
  for (const follower of state.progress)
    sendAppend(state, follower, Math.max(follower.nextIndex, oldest), []);
}

/** Sends one follower a heartbeat. If entries were lost, the follower refuses it, which triggers a retransmission. */
export function sendHeartbeat(state: RaftState, follower: Progress): void {
  follower.awaitingProbe = false;
  follower.resentIndex = 0;
  // A heartbeat cannot start before the log's base, because the terms of compacted entries are unknown.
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

/** Sends as many entries from `from` to `to` as fit in one datagram. Returns the index after the last one sent. */
function sendBatch(state: RaftState, follower: Progress, from: LogIndex, to: LogIndex): LogIndex {
  const entries = state.log.batch(from, to, state.maxAppendBytes);
  sendAppend(state, follower, from, entries);
  return from + entries.length;
}

/** @param from index of the first entry to send, or `prevLogIndex + 1` if `entries` is empty */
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

/** Handles a follower's AppendEntries reply on the leader. The caller has handled higher terms. */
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
  // Ignore an index beyond the log: it cannot acknowledge anything that this leader sent.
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

/** Sends the new commit index to a caught-up follower, unless more entries are expected that will carry it. */
function sendCommit(state: RaftState, follower: Progress): void {
  if (state.moreFollow) return;
  const caughtUp = follower.sending === null && follower.nextIndex - 1 === follower.matchIndex;
  if (caughtUp && follower.commitSent < state.commitIndex)
    sendAppend(state, follower, follower.nextIndex, []);
}

function handleRefusal(state: RaftState, follower: Progress, message: AppendEntriesReply): void {
  // Refusals are expected while a snapshot is being sent, as the follower still lacks the entries that it covers.
  if (follower.sending !== null) return;
  if (message.index <= follower.matchIndex) {
    // The follower refuses an index that it acknowledged: either the refusal is stale, or the follower lost its disk.
    if (message.round <= follower.matchRound) return;
    follower.matchIndex = 0;
    backUp(state, follower, message);
  } else if (!follower.probing) {
    sendMissing(state, follower, message);
  } else if (message.index < follower.nextIndex) {
    // The refused index can be below the probed one: a follower that buffers out-of-order entries reports its first
    // gap.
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

/** Retransmits lost or delayed entries, once per heartbeat. The follower has buffered the entries that follow them. */
function sendMissing(
  state: RaftState,
  follower: Progress,
  { index, hintIndex, hintTerm }: AppendEntriesReply,
): void {
  // Trust the hint only if it is from the current term: the follower's older entries may conflict with the leader's
  // log.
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

/** Commits the entries that a majority has stored (§5.3, §5.4.2) and notifies the followers that are caught up. */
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
