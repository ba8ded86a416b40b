import type { RaftState } from './state';
import type { AppendEntries, InstallSnapshot } from './types';

/**
 * Leases (thesis §6.4.1). A follower that hears its leader helps to elect no other for `leaseMs`. So a leader whose
 * heartbeat a majority has answered is the only one for that long, and reads without asking.
 *
 * Servers are retuned at different times, so the length of a promise is the one in the leader's message, and it is on the
 * follower's disk before the follower answers.
 */

/** The leader uses this share of a lease: its clock may run a tenth slower than a follower's. */
const USED_SHARE = 0.9;

/** Until then this server neither votes nor stands for election, ms. */
export function promisedUntilMs({ promise }: RaftState): number {
  return Math.max(promise.untilMs, promise.inheritedUntilMs);
}

/** Follower: it has heard the leader of its term. */
export function renewPromise(state: RaftState, message: AppendEntries | InstallSnapshot): void {
  const { promise, nowMs } = state;
  const { term, round } = message;
  const leaseMs = message.leaseMs ?? state.timing.leaseMs;
  if (message.leaseMs !== undefined && (term > promise.term || round > promise.round)) {
    // A leader drops its leases when their length changes, and none outlasts the election of a later leader. So the newest
    // message may shorten the promise.
    if (term > promise.term) promise.inheritedUntilMs = -Infinity;
    promise.term = term;
    promise.round = round;
    promise.untilMs = nowMs + message.leaseMs;
  } else if (leaseMs !== undefined) {
    promise.untilMs = Math.max(promise.untilMs, nowMs + leaseMs);
  }
  persistLease(state, leaseMs ?? 0);
}

/** Changes the lease on disk, unless a restart would then cut a promise short. */
function persistLease(state: RaftState, leaseMs: number): void {
  const { promise } = state;
  if (leaseMs === promise.persistedMs) return;
  if (leaseMs < promise.persistedMs && promisedUntilMs(state) > state.nowMs + leaseMs) return;
  promise.persistedMs = leaseMs;
  state.effects.hardStateChanged = true;
}

/** Leader, before it sends heartbeats. The lease counts from now: followers hear them later. */
export function requestLease(state: RaftState): void {
  const { reads, timing, nowMs, round } = state;
  // Otherwise a restart would make it wait for a lease that has long been shortened.
  persistLease(state, Math.min(state.promise.persistedMs, timing.leaseMs ?? 0));
  if (timing.leaseMs === undefined || reads.leases === null) return;
  reads.leases = reads.leases.filter(({ untilMs }) => untilMs > nowMs);
  reads.leases.push({ round: round + 1, untilMs: nowMs + USED_SHARE * timing.leaseMs });
}

/** Leader: any answer can confirm a lease, so every message that has a round states the lease's length. */
export function sendWithLease(state: RaftState, message: AppendEntries | InstallSnapshot): void {
  const { leaseMs } = state.timing;
  state.effects.sendNow.push(leaseMs === undefined ? message : { ...message, leaseMs });
}

/** Leader: it has a lease now if a majority has answered this round, or a later one; Infinity: there is none. */
export function leaseRound({ reads, nowMs }: RaftState): number {
  return reads.leases?.find(({ untilMs }) => untilMs > nowMs)?.round ?? Infinity;
}
