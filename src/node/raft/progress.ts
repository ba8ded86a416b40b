import type { LogIndex, NodeId } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import type { Snapshot } from './types';

/** A snapshot on its way to a follower. */
export interface SnapshotTransfer {
  readonly snapshot: Required<Snapshot>;
  /** Bytes that have been sent, from the start. */
  sent: number;
  /** The leader's round when it last sent a part. */
  sentRound: number;
  /** Bytes that the follower has without a gap. */
  received: number;
  /** The leader's round when `received` last changed. An answer of an earlier round can be older than that. */
  receivedRound: number;
  /** `received` at the last heartbeat. */
  receivedBefore: number;
}

/** What a leader knows of one follower (Figure 2: `nextIndex[]`, `matchIndex[]`). */
export interface Progress {
  readonly id: NodeId;
  /** False of a learner, and of a server that is being removed. */
  isVoter: boolean;
  /** Of a learner: the round of catching up that is under way (thesis §4.2.1). It has all entries up to `endIndex` then. */
  catchUp: { readonly endIndex: LogIndex; readonly sinceMs: number } | null;
  nextIndex: LogIndex;
  matchIndex: LogIndex;
  /** The leader's round when `matchIndex` last rose. A refusal of an earlier round can be older than that. */
  matchRound: number;
  /**
   * True until the logs are known to agree at `nextIndex − 1`. Until then one AppendEntries is sent at a time. Afterwards
   * entries are pipelined: `nextIndex` runs ahead of `matchIndex`.
   */
  probing: boolean;
  /** While probing: entries are on their way. The next heartbeat clears it, as they may be lost. */
  awaitingProbe: boolean;
  /** While pipelining: missing entries were sent again up to here. The next heartbeat clears it, as they may be lost. */
  resentIndex: LogIndex;
  /** The entries that it needs are gone: it is sent a snapshot instead. */
  sending: SnapshotTransfer | null;
  /** It has needed a snapshot and has not caught up since, so compaction keeps the entries that it lacks. */
  isRecovering: boolean;
  /** The highest `leaderCommit` sent to it. */
  commitSent: LogIndex;
  /** The highest round that it has answered. */
  answeredRound: number;
  /** When the follower last answered (for CheckQuorum). */
  lastContactMs: number;
  /** It counts as responsive until then; -Infinity before its first answer to this leader. */
  responsiveUntilMs: number;
}

/** A follower that is silent for longer than this is taken to be down, ms. A healthy one answers every heartbeat. */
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
