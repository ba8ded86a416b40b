import { CONFIGURATION_BYTES } from './configuration';
import { recogniseLeader, reply, roundToAnswer } from './follower';
import { sendWithLease } from './lease';
import { isResponsive, recordAnswer, type Progress } from './progress';
import type { PartialSnapshot, RaftState } from './state';
import type { InstallSnapshot, InstallSnapshotReply, Snapshot } from './types';

/** Maximum number of unacknowledged snapshot chunks per follower, chosen to fit in a socket's receive buffer. */
const MAX_PARTS_IN_FLIGHT = 16;
const MAX_PART_BYTES = 8192;

/**
 * Starts sending the newest snapshot to a follower that needs compacted entries. Does nothing while it is unresponsive.
 */
export function beginSnapshot(state: RaftState, follower: Progress): void {
  if (!isResponsive(follower, state.nowMs)) return;
  if (state.snapshot === null) throw new Error('entries were compacted, but no snapshot covers them');
  const { round } = state;
  const configuration = state.log.configurations.at(state.snapshot.index);
  const snapshot = { ...state.snapshot, configuration };
  follower.sending = {
    snapshot,
    sent: 0,
    sentRound: round,
    received: 0,
    receivedRound: round,
    receivedBefore: -1,
  };
  follower.isRecovering = true;
  follower.probing = true;
  sendParts(state, follower);
}

/**
 * Retransmits lost snapshot chunks; called with each heartbeat. Chunks count as lost if the follower made no progress
 * since the previous heartbeat, although it answered the last chunk or a later message. Silence alone is not loss: the
 * link may be slow, or the follower down.
 */
export function resendLostParts(state: RaftState, follower: Progress): void {
  const transfer = follower.sending;
  if (transfer === null) return;
  const isStalled = transfer.received === transfer.receivedBefore;
  if (isStalled && follower.answeredRound >= transfer.sentRound) transfer.sent = transfer.received;
  transfer.receivedBefore = transfer.received;
  sendParts(state, follower);
}

function sendParts(state: RaftState, follower: Progress): void {
  const transfer = follower.sending;
  if (transfer === null) return;
  const { index: lastIncludedIndex, term: lastIncludedTerm, configuration, data } = transfer.snapshot;
  const partBytes = Math.min(MAX_PART_BYTES, state.maxAppendBytes - CONFIGURATION_BYTES);
  const until = Math.min(data.length, transfer.received + MAX_PARTS_IN_FLIGHT * partBytes);
  while (transfer.sent < until) {
    const offset = transfer.sent;
    transfer.sent = Math.min(data.length, offset + partBytes);
    state.round += 1;
    transfer.sentRound = state.round;
    sendWithLease(state, {
      type: 'InstallSnapshot',
      from: state.id,
      to: follower.id,
      term: state.currentTerm,
      lastIncludedIndex,
      lastIncludedTerm,
      configuration,
      size: data.length,
      offset,
      data: data.subarray(offset, transfer.sent),
      round: state.round,
    });
  }
}

/** Handles a follower's acknowledgement of a snapshot chunk. The caller has handled higher terms. */
export function handleInstallSnapshotReply(state: RaftState, message: InstallSnapshotReply): void {
  if (state.role !== 'leader' || message.term < state.currentTerm) return;
  const follower = state.progress.find((peer) => peer.id === message.from);
  if (follower === undefined) return;
  recordAnswer(follower, message.round, state.nowMs, state.timing);
  const transfer = follower.sending;
  if (transfer === null || message.lastIncludedIndex !== transfer.snapshot.index) return;
  if (message.received < transfer.received) {
    // Unless this reply is stale, the follower has restarted and lost its chunks, so start again.
    if (message.round > transfer.receivedRound) beginSnapshot(state, follower);
    return;
  }
  if (message.received > transfer.received) transfer.receivedRound = state.round;
  transfer.sent = Math.max(transfer.sent, message.received);
  transfer.received = message.received;
  sendParts(state, follower);
}

/** InstallSnapshot RPC, receiver implementation (Figure 13). The caller has handled higher terms. */
export function handleInstallSnapshot(state: RaftState, message: InstallSnapshot): void {
  // 1. "Reply immediately if term < currentTerm".
  if (message.term < state.currentTerm) {
    replyReceived(state, message, 0);
    return;
  }
  if (state.role === 'leader') return;
  recogniseLeader(state, message);
  const { lastIncludedIndex: index, lastIncludedTerm: term, configuration } = message;
  if (index > state.commitIndex) {
    // A late chunk of a snapshot that the leader has abandoned must not displace the newer snapshot.
    if (state.partialSnapshot?.leaderTerm === message.term && index < state.partialSnapshot.index) return;
    const partial = addPart(state, message);
    if (partial.received < message.size) {
      replyReceived(state, message, partial.received);
      return;
    }
    install(state, { index, term, configuration, data: partial.data });
  }
  reply(state, message, true, index, index);
}

/**
 * Stores one snapshot chunk (Figure 13, steps 2 to 5): "create new snapshot file if first chunk; write data at given
 * offset; wait for more data chunks".
 */
function addPart(state: RaftState, message: InstallSnapshot): PartialSnapshot {
  const { lastIncludedIndex: index, lastIncludedTerm: term, term: leaderTerm, offset, data, size } = message;
  let partial = state.partialSnapshot;
  // Never mix chunks from different leaders: their snapshots of the same state can differ in bytes.
  if (partial?.leaderTerm !== leaderTerm || partial.index !== index || partial.data.length !== size) {
    partial = { leaderTerm, index, term, data: new Uint8Array(size), parts: new Map(), received: 0 };
    state.partialSnapshot = partial;
  }
  partial.data.set(data, offset);
  partial.parts.set(offset, offset + data.length);
  for (
    let end = partial.parts.get(partial.received);
    end !== undefined && end > partial.received;
    end = partial.parts.get(partial.received)
  ) {
    partial.parts.delete(partial.received);
    partial.received = end;
  }
  return partial;
}

/**
 * Installs a complete snapshot (Figure 13, steps 6 to 8). A log that contains the snapshot's last entry is kept;
 * otherwise the snapshot replaces the log and the state machine.
 */
function install(state: RaftState, snapshot: Required<Snapshot>): void {
  state.partialSnapshot = null;
  if (!state.log.matches(snapshot.index, snapshot.term)) {
    state.log.restart({ index: snapshot.index, term: snapshot.term }, snapshot.configuration);
    state.durableIndex = Math.min(state.durableIndex, snapshot.index);
    state.snapshot = snapshot;
    state.earlyAppends = [];
    state.effects.installed = snapshot;
    const { index, term } = snapshot;
    state.effects.facts.push({ type: 'snapshotInstalled', index, term });
  }
  state.setCommitIndex(snapshot.index);
}

function replyReceived(state: RaftState, message: InstallSnapshot, received: number): void {
  const { from: to, lastIncludedIndex } = message;
  state.effects.sendOncePersisted.push({
    type: 'InstallSnapshotReply',
    from: state.id,
    to,
    term: state.currentTerm,
    lastIncludedIndex,
    received,
    round: roundToAnswer(state, message),
  });
}
