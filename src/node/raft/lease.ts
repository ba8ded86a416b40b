import type { RaftState } from './state';
import type { AppendEntries, InstallSnapshot } from './types';

/**
 * Leader leases (thesis §6.4.1). After a message from its leader, a follower promises not to help elect another for
 * `leaseMs`. Once a majority has answered a heartbeat, the leader can serve reads locally for most of that time.
 *
 * Servers are reconfigured at different times, so a follower uses the lease length in the leader's message, and
 * persists it before replying.
 */

/** Fraction of a lease that the leader relies on, allowing its clock to run 10% slower than a follower's. */
const USED_SHARE = 0.9;

/** Returns the time until which a lease forbids this server to vote or campaign, ms. */
export function promisedUntilMs({ promise }: RaftState): number {
  return Math.max(promise.untilMs, promise.inheritedUntilMs);
}

/** Renews a follower's promise not to elect another leader, on a message from the current leader. */
export function renewPromise(state: RaftState, message: AppendEntries | InstallSnapshot): void {
  const { promise, nowMs } = state;
  const { term, round } = message;
  const leaseMs = message.leaseMs ?? state.timing.leaseMs;
  if (message.leaseMs !== undefined && (term > promise.term || round > promise.round)) {
    // The newest message may shorten the promise: a leader drops its leases when their length changes, and no lease
    // outlasts the election of a later leader.
    if (term > promise.term) promise.inheritedUntilMs = -Infinity;
    promise.term = term;
    promise.round = round;
    promise.untilMs = nowMs + message.leaseMs;
  } else if (leaseMs !== undefined) {
    promise.untilMs = Math.max(promise.untilMs, nowMs + leaseMs);
  }
  persistLease(state, leaseMs ?? 0);
}

/** Persists a new lease length, unless it is so short that a restart would end an active promise early. */
function persistLease(state: RaftState, leaseMs: number): void {
  const { promise } = state;
  if (leaseMs === promise.persistedMs) return;
  if (leaseMs < promise.persistedMs && promisedUntilMs(state) > state.nowMs + leaseMs) return;
  promise.persistedMs = leaseMs;
  state.effects.hardStateChanged = true;
}

/**
 * Records a pending lease before the leader sends heartbeats. It counts from now, before any follower receives them.
 */
export function requestLease(state: RaftState): void {
  const { reads, timing, nowMs, round } = state;
  // Lower the persisted lease length to the configured one, or a restart would wait out an obsolete, longer lease.
  persistLease(state, Math.min(state.promise.persistedMs, timing.leaseMs ?? 0));
  if (timing.leaseMs === undefined || reads.leases === null) return;
  reads.leases = reads.leases.filter(({ untilMs }) => untilMs > nowMs);
  reads.leases.push({ round: round + 1, untilMs: nowMs + USED_SHARE * timing.leaseMs });
}

/** Sends a leader's message with the lease length attached, because a reply to any such message can confirm a lease. */
export function sendWithLease(state: RaftState, message: AppendEntries | InstallSnapshot): void {
  const { leaseMs } = state.timing;
  state.effects.sendNow.push(leaseMs === undefined ? message : { ...message, leaseMs });
}

/**
 * Returns the round (message number) that a majority must have answered for the leader to hold a lease now, or Infinity
 * if no requested lease is still valid.
 */
export function leaseRound({ reads, nowMs }: RaftState): number {
  return reads.leases?.find(({ untilMs }) => untilMs > nowMs)?.round ?? Infinity;
}
