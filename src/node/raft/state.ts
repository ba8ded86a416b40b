import type { Fact, Role, RoleReason } from '../../shared/cluster/facts';
import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';
import { RaftLog } from './log';
import type { Progress } from './progress';
import type {
  AppendEntries,
  Configuration,
  ConfirmedReads,
  HardState,
  LogPosition,
  Message,
  RaftConfig,
  RestoredState,
  Snapshot,
} from './types';

export interface Effects {
  readonly nowMs: number;
  hardStateChanged: boolean;
  /** The lowest log index at which an entry was written in this step, or Infinity if none was. */
  logChangedFrom: LogIndex;
  /** The leader's snapshot that replaced the log in this step, or null. */
  installed: Snapshot | null;
  readonly sendNow: Message[];
  readonly sendOncePersisted: Message[];
  readonly facts: Fact[];
  reads: ConfirmedReads | null;
}

export function noEffects(nowMs: number): Effects {
  return {
    nowMs,
    hardStateChanged: false,
    logChangedFrom: Infinity,
    installed: null,
    sendNow: [],
    sendOncePersisted: [],
    facts: [],
    reads: null,
  };
}

/** A leadership transfer in progress (thesis §3.10). */
export interface Transfer {
  readonly target: NodeId;
  readonly deadlineMs: number;
}

/** Client reads for which a leader has not yet confirmed its leadership, and the leases that can confirm it. */
export interface PendingReads {
  /** IDs of the reads that wait for the next round of leadership confirmation. */
  waiting: number[];
  /** The reads whose leadership confirmation is in flight, or null. Only one such round runs at a time. */
  asked: (ConfirmedReads & { readonly round: number }) | null;
  /** Leases requested by recent heartbeats, oldest first. Null once the leader stops using leases in this term. */
  leases: { readonly round: number; readonly untilMs: number }[] | null;
}

/** A server's promise not to help elect another leader while a lease may be active. Times are in ms. */
export interface LeasePromise {
  untilMs: number;
  /** The latest time at which a lease promise made before the server's restart can expire. */
  inheritedUntilMs: number;
  /** Term of the newest leader message that stated a lease length. */
  term: Term;
  round: number;
  /** The lease length stored in `HardState.leaseMs`, or 0 if there is none. */
  persistedMs: number;
}

/** A snapshot that a follower is receiving. Chunks can arrive in any order. */
export interface PartialSnapshot extends LogPosition {
  /** The term in which the chunks were sent, which identifies the leader that sent them. */
  readonly leaderTerm: Term;
  readonly data: Uint8Array;
  /** End offsets of received chunks that `received` does not cover yet, by start offset. */
  readonly parts: Map<number, number>;
  /** Number of contiguous bytes received from the start of the snapshot. */
  received: number;
}

/** One server's state (Figure 2) and the basic transitions on it. The Raft rules are functions in the sibling files. */
export class RaftState {
  readonly id: NodeId;
  readonly random: () => number;
  readonly maxAppendBytes: number;
  timing: Timing;

  // Persistent state on all servers.
  currentTerm: Term;
  votedFor: NodeId | null;
  readonly log: RaftLog;
  snapshot: Snapshot | null;

  // Volatile state on all servers.
  role: Role = 'follower';
  leader: NodeId | null = null;
  commitIndex: LogIndex;
  /** When this server last heard from the leader of its term, ms. */
  lastLeaderContactMs = -Infinity;
  readonly promise: LeasePromise;
  electionFromMs: number;
  electionDeadlineMs = Infinity;
  /** AppendEntries that a follower received out of order and buffered, sorted by `prevLogIndex`. */
  earlyAppends: AppendEntries[] = [];
  partialSnapshot: PartialSnapshot | null = null;
  /** True if this server lost an election in the current term and waits as a follower for its next timeout. */
  lostElection = false;

  persistSequence = 0;
  /** Writes to the log that are not yet durable, oldest first. */
  unsynced: { readonly sequence: number; readonly lastIndex: LogIndex }[] = [];

  // Volatile state on candidates and pre-candidates.
  votesGranted: NodeId[] = [];
  votesRefused: NodeId[] = [];

  // Volatile state on leaders.
  progress: Progress[] = [];
  /** Counter of AppendEntries and InstallSnapshot messages sent. Replies echo it, which shows how recent they are. */
  round = 0;
  /** True if more proposals are expected soon, so the commit index can be sent with them instead of separately. */
  moreFollow = false;
  heartbeatDeadlineMs = Infinity;
  quorumDeadlineMs = Infinity;
  transfer: Transfer | null = null;
  reads: PendingReads = { waiting: [], asked: null, leases: [] };
  /** The last durable log index, and the leader's own matchIndex: only durable entries count towards a majority. */
  durableIndex: LogIndex;

  effects: Effects;

  constructor(config: RaftConfig, restored: RestoredState | null, nowMs: number) {
    this.id = config.id;
    this.random = config.random;
    this.maxAppendBytes = config.maxAppendBytes;
    this.timing = config.timing;
    this.currentTerm = restored?.currentTerm ?? 0;
    this.votedFor = restored?.votedFor ?? null;
    this.snapshot = restored?.compacted?.snapshot ?? null;
    this.log = new RaftLog(restored?.entries ?? [], restored?.compacted?.base, {
      index: this.snapshot?.index ?? 0,
      configuration: this.snapshot?.configuration ?? { voters: config.servers, learners: [] },
    });
    this.commitIndex = Math.min(restored?.commitIndex ?? this.snapshot?.index ?? 0, this.log.lastIndex);
    this.durableIndex = this.log.lastIndex;
    const persistedMs = restored?.leaseMs ?? 0;
    // Honour at least the configured lease after a start: a server without a disk has no record of its promises.
    const owedMs = Math.max(persistedMs, config.timing.leaseMs ?? 0);
    const inheritedUntilMs = owedMs > 0 ? nowMs + owedMs : -Infinity;
    this.promise = { untilMs: -Infinity, inheritedUntilMs, term: this.currentTerm, round: 0, persistedMs };
    this.electionFromMs = nowMs;
    this.effects = noEffects(nowMs);
    this.resetElectionTimer();
  }

  get nowMs(): number {
    return this.effects.nowMs;
  }

  get hardState(): HardState {
    const { currentTerm, votedFor } = this;
    const leaseMs = this.promise.persistedMs;
    return leaseMs === 0 ? { currentTerm, votedFor } : { currentTerm, votedFor, leaseMs };
  }

  /** "A server always uses the latest configuration in its log, regardless of whether the entry is committed" (thesis §4.1). */
  get configuration(): Configuration {
    return this.log.configurations.latest.configuration;
  }

  get isConfigurationCommitted(): boolean {
    return this.log.configurations.latest.index <= this.commitIndex;
  }

  get isVoter(): boolean {
    return this.configuration.voters.includes(this.id);
  }

  /**
   * Whether this server may campaign: a voter may, and so may a former voter until its removal is committed (thesis
   * §4.2.2). Only the latest change can be uncommitted, even if a restart has reset the commit index, because a leader
   * commits each change before the next.
   */
  get mayLead(): boolean {
    if (this.isVoter) return true;
    const previous = this.log.configurations.open(this.commitIndex).at(-2);
    return previous?.configuration.voters.includes(this.id) ?? false;
  }

  /** Restarts the election timer with a new random timeout (§5.2). Candidates can have their own range. */
  resetElectionTimer(): void {
    this.electionFromMs = this.nowMs;
    this.electionDeadlineMs = this.nowMs + this.drawElectionTimeoutMs();
  }

  /**
   * Redraws the election deadline after the timeout range has changed. A shorter timeout starts now, as the leader's
   * next heartbeat may still follow the old interval. A longer one counts from the last reset, so that repeated tuning
   * cannot postpone an election indefinitely.
   */
  redrawElectionDeadline(): void {
    const timeoutMs = this.drawElectionTimeoutMs();
    const fromResetMs = this.electionFromMs + timeoutMs;
    if (this.nowMs + timeoutMs < this.electionDeadlineMs) this.electionDeadlineMs = this.nowMs + timeoutMs;
    else if (fromResetMs > this.nowMs) this.electionDeadlineMs = fromResetMs;
  }

  private drawElectionTimeoutMs(): number {
    const { electionTimeoutMinMs, electionTimeoutMaxMs, candidateTimeout } = this.timing;
    const own = candidateTimeout !== undefined && this.role !== 'follower' ? candidateTimeout : null;
    const minMs = own === null ? electionTimeoutMinMs : own.minMs;
    const maxMs = own === null ? electionTimeoutMaxMs : own.maxMs;
    return minMs + this.random() * (maxMs - minMs);
  }

  /** Sets the term and the vote in that term, and marks both for persisting. The term must never decrease (§5.1). */
  setTerm(term: Term, votedFor: NodeId | null): void {
    if (this.earlyAppends.length > 0) this.earlyAppends = [];
    this.currentTerm = term;
    this.votedFor = votedFor;
    this.lostElection = false;
    this.effects.hardStateChanged = true;
  }

  /** "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1). */
  adoptTerm(term: Term): void {
    this.setTerm(term, null);
    if (this.role === 'follower') {
      this.leader = null;
      this.effects.facts.push({ type: 'termAdvanced', term });
    } else {
      this.becomeFollower('higherTerm', null);
    }
  }

  /**
   * Becomes a follower. Only a former leader restarts its election timer. On other servers the timer keeps running
   * until they hear from a leader, grant a vote or time out (Figure 2, Rules for Followers).
   */
  becomeFollower(reason: RoleReason, leader: NodeId | null): void {
    const wasLeader = this.role === 'leader';
    this.leader = leader;
    this.setRole('follower', reason);
    this.endLeadership();
    if (wasLeader) this.resetElectionTimer();
  }

  setRole(role: Role, reason: RoleReason): void {
    this.role = role;
    this.lostElection = reason === 'electionLost';
    this.votesGranted = [];
    this.votesRefused = [];
    this.effects.facts.push({ type: 'roleChanged', role, term: this.currentTerm, reason });
  }

  /** Advances the commit index. Returns false if `index` was already committed. */
  setCommitIndex(index: LogIndex): boolean {
    if (index <= this.commitIndex) return false;
    this.commitIndex = index;
    this.effects.facts.push({ type: 'commitAdvanced', commitIndex: index, term: this.currentTerm });
    return true;
  }

  endTransfer(): void {
    if (this.transfer === null) return;
    this.effects.facts.push({ type: 'transferEnded', target: this.transfer.target, term: this.currentTerm });
    this.transfer = null;
  }

  private endLeadership(): void {
    this.progress = [];
    this.moreFollow = false;
    this.reads = { waiting: [], asked: null, leases: [] };
    this.heartbeatDeadlineMs = Infinity;
    this.quorumDeadlineMs = Infinity;
    this.endTransfer();
  }
}
