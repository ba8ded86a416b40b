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

/** §5.2, §8: a new leader announces itself at once, with a no-op that commits what earlier terms left. */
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

/** A cluster of one has no heartbeats. */
function restartHeartbeatInterval(state: RaftState): void {
  state.heartbeatDeadlineMs = state.progress.length === 0 ? Infinity : state.nowMs + state.timing.heartbeatMs;
}

/** New timing can bring a deadline forward, but never puts it off: settings that keep changing would do so for ever. */
export function retuneLeader(state: RaftState, before: Timing): void {
  const { nowMs, timing } = state;
  const dueMs = state.heartbeatDeadlineMs;
  restartHeartbeatInterval(state);
  state.heartbeatDeadlineMs = Math.min(dueMs, state.heartbeatDeadlineMs);
  const quorumMs = nowMs + timing.electionTimeoutMinMs;
  state.quorumDeadlineMs = before.checkQuorum ? Math.min(state.quorumDeadlineMs, quorumMs) : quorumMs;
  for (const follower of state.progress)
    follower.responsiveUntilMs = Math.min(follower.responsiveUntilMs, nowMs + silenceLimitMs(timing));
  // The next messages state the new length, which may release followers from their promises.
  if (timing.leaseMs !== before.leaseMs) state.reads.leases &&= [];
}

/** Sends heartbeats now and restarts the interval. */
export function heartbeat(state: RaftState): void {
  requestLease(state);
  sendHeartbeats(state);
  // TimeoutNow may have been lost.
  if (state.transfer !== null) hurryTransfer(state);
  restartHeartbeatInterval(state);
}

/** A leader's timers: heartbeats, CheckQuorum, and the end of a transfer that failed. */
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

/** Thesis §3.10. A follower passes the request on. A new target replaces the old one; the leader itself cancels it. */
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
  // Entries to the target may have been lost. This shows it before the next heartbeat.
  const follower = state.progress.find((peer) => peer.id === target);
  if (follower !== undefined && follower.matchIndex < state.log.lastIndex) sendHeartbeat(state, follower);
  hurryTransfer(state);
}

/** Sends the target what it lacks and then, when its log is complete, TimeoutNow. */
export function hurryTransfer(state: RaftState): void {
  const follower = state.progress.find((peer) => peer.id === state.transfer?.target);
  if (follower === undefined) return;
  if (follower.matchIndex < state.log.lastIndex) {
    sendEntries(state, follower);
    return;
  }
  // Its election waits for no lease, however late this arrives.
  state.reads.leases = null;
  const { id: from, currentTerm: term } = state;
  state.effects.sendNow.push({ type: 'TimeoutNow', from, to: follower.id, term });
}

export function handleTransferRequest(state: RaftState, message: TransferRequest): void {
  if (state.role === 'leader' && message.term === state.currentTerm) {
    transferLeadership(state, message.target);
  }
}
