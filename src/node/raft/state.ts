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

/** What the current step has done so far. `RaftCore.step` makes it an `Output`. */
export interface Effects {
  /** The time of the step, ms. */
  readonly nowMs: number;
  hardStateChanged: boolean;
  /** The first index that was changed; Infinity when none was. */
  logChangedFrom: LogIndex;
  /** A leader's snapshot that took the place of the log. */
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

/** A leadership transfer under way (thesis §3.10). */
export interface Transfer {
  readonly target: NodeId;
  /** When it is given up, ms. */
  readonly deadlineMs: number;
}

/** Clients' reads that a leader has not confirmed yet, and what can confirm them. */
export interface PendingReads {
  /** For the next round. */
  waiting: number[];
  /** One round at a time waits for answers. It has all reads that came during the one before. */
  asked: (ConfirmedReads & { readonly round: number }) | null;
  /** What its last heartbeats asked for, oldest first; null: it takes no lease any more in this term. */
  leases: { readonly round: number; readonly untilMs: number }[] | null;
}

/** A server's promise to elect no other leader while a lease may last. Times are ms. */
export interface LeasePromise {
  untilMs: number;
  /** The end of whatever the server promised before it started. */
  inheritedUntilMs: number;
  /** Of the newest message that stated a lease. */
  term: Term;
  round: number;
  /** `HardState.leaseMs`; 0: none. */
  persistedMs: number;
}

/** As a follower: a snapshot of which parts have come. They come in any order. */
export interface PartialSnapshot extends LogPosition {
  /** The term in which the parts were sent, which identifies their sender. */
  readonly leaderTerm: Term;
  readonly data: Uint8Array;
  /** Ends of the parts that are there, by their offsets. */
  readonly parts: Map<number, number>;
  /** Bytes from the start that are there without a gap. */
  received: number;
}

/**
 * One server's state (Figure 2) and the transitions that all rules share. The rules are functions over it, in the files
 * beside this one.
 */
export class RaftState {
  readonly id: NodeId;
  readonly random: () => number;
  readonly maxAppendBytes: number;
  timing: Timing;

  // Persistent state on all servers.
  currentTerm: Term;
  votedFor: NodeId | null;
  readonly log: RaftLog;
  /** The newest; null while the log has all entries. */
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
  /** As a follower: entries that came before those that they follow on, in the order of the log. */
  earlyAppends: AppendEntries[] = [];
  partialSnapshot: PartialSnapshot | null = null;
  /** As a follower: a majority refused it in this term, and it waits for its next timeout. */
  lostElection = false;

  /** That of the last `Persist`. */
  persistSequence = 0;
  /** Writes to the log that are not yet durable, oldest first. */
  unsynced: { readonly sequence: number; readonly lastIndex: LogIndex }[] = [];

  // As a candidate or preCandidate.
  votesGranted: NodeId[] = [];
  votesRefused: NodeId[] = [];

  // As a leader.
  progress: Progress[] = [];
  /** The round of the last AppendEntries. */
  round = 0;
  /** As the last proposals said. */
  moreFollow = false;
  heartbeatDeadlineMs = Infinity;
  quorumDeadlineMs = Infinity;
  transfer: Transfer | null = null;
  reads: PendingReads = { waiting: [], asked: null, leases: [] };
  /** The leader's own matchIndex: only what is on its disk counts towards a majority. */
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
    // Without a disk, the configured lease is all that the server knows of its promises.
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
   * Until its removal is committed, a server may be needed as leader (thesis §4.2.2). Learners never are. Only the latest
   * change can be uncommitted, even if a restart has reset the commit index: a leader waits for each before the next.
   */
  get mayLead(): boolean {
    if (this.isVoter) return true;
    const previous = this.log.configurations.open(this.commitIndex).at(-2);
    return previous?.configuration.voters.includes(this.id) ?? false;
  }

  /** §5.2: each reset draws a new timeout. Candidates can have a range of their own. */
  resetElectionTimer(): void {
    this.electionFromMs = this.nowMs;
    this.electionDeadlineMs = this.nowMs + this.drawElectionTimeoutMs();
  }

  /**
   * Draws from a new range. A shorter timeout starts now, as the leader's next heartbeat may still come after the old
   * interval. A longer one counts from the last reset, so that repeated tuning cannot put an election off for ever.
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

  /** Terms only rise, and each has a vote of its own (§5.1). */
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
   * A leader has no election timer and starts it when it steps down. Other servers' timers run on: only AppendEntries of
   * the leader or a vote resets them (Figure 2, Rules for Followers).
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

  /** False when that much was committed already. */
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
