import type { LogIndex, NodeId } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import type { Snapshot } from './types';

export interface SnapshotTransfer {
  readonly snapshot: Required<Snapshot>;
  sent: number;
  /** The leader's round (message counter) when it last sent a snapshot chunk. */
  sentRound: number;
  /** Number of contiguous snapshot bytes that the follower has acknowledged. */
  received: number;
  /** The leader's round (message counter) when `received` last changed. Replies up to this round may be stale. */
  receivedRound: number;
  /** The value of `received` at the last heartbeat, to detect a stalled transfer. */
  receivedBefore: number;
}

/** A leader's replication state for one follower (Figure 2: `nextIndex[]`, `matchIndex[]`). */
export interface Progress {
  readonly id: NodeId;
  /** False for a learner and for a server that is being removed. */
  isVoter: boolean;
  /** A learner's current catch-up round, complete once it has `endIndex` (thesis §4.2.1). Null for other servers. */
  catchUp: { readonly endIndex: LogIndex; readonly sinceMs: number } | null;
  nextIndex: LogIndex;
  matchIndex: LogIndex;
  /** The leader's round (message counter) when `matchIndex` last rose. Refusals up to this round may be stale. */
  matchRound: number;
  /**
   * True until the logs are known to agree at `nextIndex − 1`. Until then one AppendEntries is sent at a time. Afterwards
   * entries are pipelined: `nextIndex` runs ahead of `matchIndex`.
   */
  probing: boolean;
  /** True while a probe with entries is in flight. The next heartbeat clears the flag, as the probe may be lost. */
  awaitingProbe: boolean;
  /** The last index resent while pipelining. The next heartbeat resets it, as those entries may be lost again. */
  resentIndex: LogIndex;
  /** The snapshot transfer in progress, if the follower needs compacted entries; otherwise null. */
  sending: SnapshotTransfer | null;
  /** True from when the follower needs a snapshot until it catches up. Compaction keeps the entries that it lacks. */
  isRecovering: boolean;
  commitSent: LogIndex;
  /** The highest round (the leader's message counter) that the follower has answered. */
  answeredRound: number;
  /** When the follower last answered (for CheckQuorum). */
  lastContactMs: number;
  /** The follower counts as responsive until this time. -Infinity before its first reply to this leader. */
  responsiveUntilMs: number;
}

/** Returns how long a follower may be silent before it counts as down, ms. A healthy one answers every heartbeat. */
export function silenceLimitMs({ electionTimeoutMinMs, heartbeatMs }: Timing): number {
  return Math.max(electionTimeoutMinMs, 2 * heartbeatMs);
}

export function recordAnswer(follower: Progress, round: number, nowMs: number, timing: Timing): void {
  follower.lastContactMs = nowMs;
  follower.responsiveUntilMs = nowMs + silenceLimitMs(timing);
  follower.answeredRound = Math.max(follower.answeredRound, round);
}

export function isResponsive(follower: Progress, nowMs: number): boolean {
  return nowMs <= follower.responsiveUntilMs;
}

/** A new leader's view: `nextIndex` just after its last entry, `matchIndex` 0 (Figure 2). */
export function freshProgress(id: NodeId, lastLogIndex: LogIndex, nowMs: number): Progress {
  return {
    id,
    isVoter: false,
    catchUp: null,
    nextIndex: lastLogIndex + 1,
    matchIndex: 0,
    matchRound: 0,
    probing: true,
    awaitingProbe: false,
    resentIndex: 0,
    sending: null,
    isRecovering: false,
    commitSent: 0,
    answeredRound: 0,
    lastContactMs: nowMs,
    responsiveUntilMs: -Infinity,
  };
}
