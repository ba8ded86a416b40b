import type { TimerName } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import { requestLease } from './lease';
import { followServers, isRemoved } from './membership';
import { silenceLimitMs } from './progress';
import { majorityReached, valuesOfVoters } from './quorum';
import { appendToLog, replicate, sendEntries, sendHeartbeat, sendHeartbeats } from './replication';
import type { RaftState } from './state';
import type { TransferRequest } from './types';

/** Becomes leader and replicates a no-op, which asserts leadership and commits earlier entries (§5.2, §8). */
export function becomeLeader(state: RaftState): void {
  const { nowMs, timing } = state;
  state.setRole('leader', 'electionWon');
  state.leader = state.id;
  state.electionDeadlineMs = Infinity;
  followServers(state);
  state.quorumDeadlineMs = nowMs + timing.electionTimeoutMinMs;
  appendToLog(state, { term: state.currentTerm, command: null });
  replicate(state);
  restartHeartbeatInterval(state);
}

/** Schedules the next heartbeat one interval from now, or never if there are no followers. */
function restartHeartbeatInterval(state: RaftState): void {
  state.heartbeatDeadlineMs = state.progress.length === 0 ? Infinity : state.nowMs + state.timing.heartbeatMs;
}

/** Applies new timing. Running deadlines only move earlier, or repeated changes could postpone them indefinitely. */
export function retuneLeader(state: RaftState, before: Timing): void {
  const { nowMs, timing } = state;
  const dueMs = state.heartbeatDeadlineMs;
  restartHeartbeatInterval(state);
  state.heartbeatDeadlineMs = Math.min(dueMs, state.heartbeatDeadlineMs);
  const quorumMs = nowMs + timing.electionTimeoutMinMs;
  state.quorumDeadlineMs = before.checkQuorum ? Math.min(state.quorumDeadlineMs, quorumMs) : quorumMs;
  for (const follower of state.progress)
    follower.responsiveUntilMs = Math.min(follower.responsiveUntilMs, nowMs + silenceLimitMs(timing));
  // Drop the leases if their length changed: the next messages state the new length, which may release followers early.
  if (timing.leaseMs !== before.leaseMs) state.reads.leases &&= [];
}

/** Sends heartbeats now and restarts the interval. */
export function heartbeat(state: RaftState): void {
  requestLease(state);
  sendHeartbeats(state);
  // Retry the transfer with each heartbeat, as TimeoutNow may have been lost.
  if (state.transfer !== null) hurryTransfer(state);
  restartHeartbeatInterval(state);
}

/** Runs a leader's due timers: heartbeat, leadership transfer timeout and CheckQuorum. */
export function leaderTick(state: RaftState): void {
  const { nowMs } = state;
  if (nowMs >= state.heartbeatDeadlineMs) {
    const deadlineMs = state.heartbeatDeadlineMs;
    timerFired(state, 'heartbeat', deadlineMs);
    heartbeat(state);
    // Keep to the schedule, so that lateness does not add up.
    const onSchedule = deadlineMs + state.timing.heartbeatMs;
    if (onSchedule > nowMs) state.heartbeatDeadlineMs = onSchedule;
  }
  if (state.transfer !== null && nowMs >= state.transfer.deadlineMs) {
    timerFired(state, 'transfer', state.transfer.deadlineMs);
    state.endTransfer();
    if (isRemoved(state)) {
      state.becomeFollower('removed', null);
      return;
    }
  }
  if (state.timing.checkQuorum && nowMs >= state.quorumDeadlineMs) checkQuorum(state);
}

/** Thesis §6.2: "a leader steps down if an election timeout elapses without a successful round of heartbeats". */
function checkQuorum(state: RaftState): void {
  const { nowMs, timing } = state;
  const heardAt = majorityReached(valuesOfVoters(state, nowMs, (follower) => follower.lastContactMs));
  const deadlineMs = heardAt + timing.electionTimeoutMinMs;
  if (nowMs < deadlineMs) {
    state.quorumDeadlineMs = deadlineMs;
    return;
  }
  timerFired(state, 'checkQuorum', deadlineMs);
  state.becomeFollower('quorumLost', null);
}

export function timerFired(state: RaftState, timer: TimerName, deadlineMs: number): void {
  state.effects.facts.push({ type: 'timerFired', timer, deadlineMs, lateMs: state.nowMs - deadlineMs });
}

/**
 * Starts a leadership transfer (thesis §3.10). A follower forwards the request to its leader. A new target replaces the
 * previous one, and naming the leader itself cancels the transfer.
 */
export function transferLeadership(state: RaftState, target: NodeId): void {
  if (state.role !== 'leader') {
    if (state.leader !== null) {
      const { id: from, leader: to, currentTerm: term } = state;
      state.effects.sendNow.push({ type: 'TransferRequest', from, to, term, target });
    }
    return;
  }
  if (state.transfer?.target === target || !state.configuration.voters.includes(target)) return;
  state.endTransfer();
  if (target === state.id) return;
  state.transfer = { target, deadlineMs: state.nowMs + state.timing.electionTimeoutMinMs };
  state.effects.facts.push({ type: 'transferStarted', target, term: state.currentTerm });
  // Entries sent to the target may have been lost. An immediate heartbeat detects that sooner than the scheduled one.
  const follower = state.progress.find((peer) => peer.id === target);
  if (follower !== undefined && follower.matchIndex < state.log.lastIndex) sendHeartbeat(state, follower);
  hurryTransfer(state);
}

/** Advances a leadership transfer: sends the target its missing entries, or TimeoutNow if its log is up to date. */
export function hurryTransfer(state: RaftState): void {
  const follower = state.progress.find((peer) => peer.id === state.transfer?.target);
  if (follower === undefined) return;
  if (follower.matchIndex < state.log.lastIndex) {
    sendEntries(state, follower);
    return;
  }
  // Stop using leases in this term: the target's election ignores them, however late TimeoutNow arrives.
  state.reads.leases = null;
  const { id: from, currentTerm: term } = state;
  state.effects.sendNow.push({ type: 'TimeoutNow', from, to: follower.id, term });
}

export function handleTransferRequest(state: RaftState, message: TransferRequest): void {
  if (state.role === 'leader' && message.term === state.currentTerm) {
    transferLeadership(state, message.target);
  }
}
