import type { Role } from '../../shared/cluster/facts';
import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import { unreachable } from '../../shared/basics/errors';
import type { Timing } from '../../shared/cluster/settings';
import { campaign, handleRequestVote, handleRequestVoteReply, handleTimeoutNow } from './election';
import {
  handleTransferRequest,
  heartbeat,
  hurryTransfer,
  leaderTick,
  retuneLeader,
  timerFired,
  transferLeadership,
} from './leadership';
import { handleAppendEntries } from './follower';
import { appendToLog, handleAppendEntriesReply, replicate } from './replication';
import { persisted, takePersist } from './persistence';
import type { Progress } from './progress';
import { confirmReads, requestReads } from './reads';
import { handleInstallSnapshot, handleInstallSnapshotReply } from './snapshot';
import { compact } from './retention';
import { changeServers, manageServers, whyNoChange } from './serverChanges';
import { noEffects, RaftState } from './state';
import type {
  ChangeRefusal,
  Configuration,
  Entry,
  Input,
  LoggedState,
  Message,
  Output,
  RaftConfig,
  RestoredState,
  ServerChange,
} from './types';

/**
 * One Raft server as a deterministic machine: each step takes an input and the time, and says what to do. It has no I/O,
 * no clock, and no randomness but the generator it is given. The UDP node, the simulator and the conformance tests all
 * drive this class.
 *
 * Times are monotonic ms as floats. `nowMs` never goes back.
 */
export class RaftCore {
  readonly #state: RaftState;
  #applied: LogIndex = 0;

  /**
   * @param restored what the server has on disk; null when it never ran
   * @param nowMs when the first election timeout starts
   */
  constructor(config: RaftConfig, restored: RestoredState | null, nowMs: number) {
    this.#state = new RaftState(config, restored, nowMs);
    this.#applied = this.#state.snapshot?.index ?? 0;
  }

  get id(): NodeId {
    return this.#state.id;
  }
  get currentTerm(): Term {
    return this.#state.currentTerm;
  }
  get votedFor(): NodeId | null {
    return this.#state.votedFor;
  }
  get role(): Role {
    return this.#state.role;
  }
  get leader(): NodeId | null {
    return this.#state.leader;
  }
  get commitIndex(): LogIndex {
    return this.#state.commitIndex;
  }
  get lastLogIndex(): LogIndex {
    return this.#state.log.lastIndex;
  }
  /** Entries up to this one are gone; 0 while all are there. */
  get compactedIndex(): LogIndex {
    return this.#state.log.base.index;
  }
  get lastLogTerm(): Term {
    return this.#state.log.lastTerm;
  }
  /** Up to here the log is on this server's disk. */
  get durableIndex(): LogIndex {
    return this.#state.durableIndex;
  }
  /** What a leader knows of the others' logs; empty for the others. */
  get followers(): readonly Readonly<Pick<Progress, 'id' | 'matchIndex' | 'nextIndex'>>[] {
    return this.#state.progress;
  }
  /** Who is in the cluster, as far as this server knows. */
  get configuration(): Configuration {
    return this.#state.configuration;
  }
  /** Is `configuration` committed, as far as this server knows? */
  get isConfigurationCommitted(): boolean {
    return this.#state.isConfigurationCommitted;
  }
  get timing(): Timing {
    return this.#state.timing;
  }
  /** Who has granted this candidate its vote or pre-vote, itself included. */
  get votesGranted(): readonly NodeId[] {
    return this.#state.votesGranted;
  }
  /** A follower that a majority refused in this term, and that has heard of no other leader. */
  get lostElection(): boolean {
    return this.#state.lostElection && this.#state.leader === null;
  }
  /** When the election timer was last reset; null for a leader and a learner, which have none. */
  get electionFromMs(): number | null {
    return this.#hasElectionTimer ? this.#state.electionFromMs : null;
  }
  get electionDeadlineMs(): number | null {
    return this.#hasElectionTimer ? this.#state.electionDeadlineMs : null;
  }
  get #hasElectionTimer(): boolean {
    return this.#state.role !== 'leader' && this.#state.mayLead;
  }
  /** Does it take commands? Only a leader does, and not while it hands over. */
  get canPropose(): boolean {
    return this.#state.role === 'leader' && this.#state.transfer === null;
  }
  /** Who is to take over leadership; null when nobody is. */
  get transferTarget(): NodeId | null {
    return this.#state.transfer?.target ?? null;
  }

  /** Null: `changeServers` makes this change now. */
  whyNoChange(change: ServerChange): ChangeRefusal | null {
    return whyNoChange(this.#state, change);
  }

  /** As of an entry that is no older than `compactedIndex`. */
  configurationAt(index: LogIndex): Configuration {
    return this.#state.log.configurations.at(index);
  }

  /** When the next `tick` is due, ms; Infinity when none is. */
  get deadlineMs(): number {
    const state = this.#state;
    if (state.role !== 'leader') return state.electionDeadlineMs;
    return Math.min(
      state.heartbeatDeadlineMs,
      state.timing.checkQuorum && state.progress.length > 0 ? state.quorumDeadlineMs : Infinity,
      state.transfer === null ? Infinity : state.transfer.deadlineMs,
    );
  }

  /** @throws RangeError when there is no such entry. */
  entryAt(index: LogIndex): Entry {
    return this.#state.log.entryAt(index);
  }

  /** What its disk has once all writes are done. */
  get logged(): LoggedState {
    const { hardState, log } = this.#state;
    return { ...hardState, base: log.base, entries: log.entriesFrom(log.base.index + 1) };
  }

  /** The term of the entry at `index`; 0 where there is none. */
  termAt(index: LogIndex): Term {
    return this.#state.log.termAt(index);
  }

  /** Takes one input at `nowMs` and says what to do. */
  step(input: Input, nowMs: number): Output {
    const state = this.#state;
    state.effects = noEffects(nowMs);
    this.#take(input);
    if (state.role === 'leader') manageServers(state);
    if (state.role === 'leader') confirmReads(state);
    const { installed, sendNow, sendOncePersisted, facts, reads } = state.effects;
    const applyFrom = installed?.index ?? this.#applied;
    this.#applied = state.commitIndex;
    const persist = takePersist(state);
    const output = { persist, sendNow, sendOncePersisted, applyFrom, applyTo: this.#applied, facts };
    if (installed === null && reads === null) return output;
    return { ...output, ...(installed !== null && { install: installed }), ...(reads !== null && { reads }) };
  }

  #take(input: Input): void {
    const state = this.#state;
    switch (input.type) {
      case 'message':
        this.#receive(input.message);
        return;
      case 'tick':
        this.#tick();
        return;
      case 'persisted':
        persisted(state, input.sequence);
        return;
      case 'propose':
        this.#propose([input.command]);
        return;
      case 'proposeAll':
        this.#propose(input.commands, input.moreFollow);
        return;
      case 'compact':
        compact(state, input.snapshot, input.keep);
        return;
      case 'read':
        requestReads(state, input.ids);
        return;
      case 'campaign':
        campaign(state, 'campaignRequested');
        return;
      case 'heartbeat':
        if (state.role === 'leader') heartbeat(state);
        return;
      case 'transferLeadership':
        transferLeadership(state, input.target);
        return;
      case 'changeServers':
        changeServers(state, input.change);
        return;
      case 'retune':
        this.#retune(input.timing);
        return;
      case 'setElectionDeadline':
        if (state.role === 'leader') return;
        state.electionDeadlineMs = input.deadlineMs;
        if (input.restart === true) state.electionFromMs = state.nowMs;
        return;
      default:
        unreachable(input);
    }
  }

  #propose(commands: readonly Uint8Array[], moreFollow = false): void {
    if (!this.canPropose) return;
    this.#state.moreFollow = moreFollow;
    for (const command of commands) appendToLog(this.#state, { term: this.currentTerm, command });
    replicate(this.#state);
  }

  #receive(message: Message): void {
    const state = this.#state;
    // RequestVote has exceptions to the term rule of §5.1: pre-votes, and servers that hear their leader.
    // A granted pre-vote carries the request's term, which nobody has yet.
    const exempt =
      message.type === 'RequestVote' ||
      (message.type === 'RequestVoteReply' && message.preVote && message.voteGranted);
    if (!exempt && message.term > state.currentTerm) state.adoptTerm(message.term);
    switch (message.type) {
      case 'RequestVote':
        handleRequestVote(state, message);
        return;
      case 'RequestVoteReply':
        handleRequestVoteReply(state, message);
        return;
      case 'AppendEntries':
        handleAppendEntries(state, message);
        return;
      case 'AppendEntriesReply':
        handleAppendEntriesReply(state, message);
        if (message.from === state.transfer?.target && message.success) hurryTransfer(state);
        return;
      case 'InstallSnapshot':
        handleInstallSnapshot(state, message);
        return;
      case 'InstallSnapshotReply':
        handleInstallSnapshotReply(state, message);
        return;
      case 'TimeoutNow':
        handleTimeoutNow(state, message);
        return;
      case 'TransferRequest':
        handleTransferRequest(state, message);
        return;
      default:
        unreachable(message);
    }
  }

  #tick(): void {
    const state = this.#state;
    if (state.role === 'leader') {
      leaderTick(state);
    } else if (state.nowMs >= state.electionDeadlineMs) {
      if (state.mayLead) timerFired(state, 'election', state.electionDeadlineMs);
      campaign(state, 'electionTimeout');
    }
  }

  /** A new range redraws the current election deadline. Shorter deadlines of a leader hold at once. */
  #retune(timing: Timing): void {
    const state = this.#state;
    const before = state.timing;
    state.timing = timing;
    if (state.role === 'leader') {
      retuneLeader(state, before);
    } else if (
      before.electionTimeoutMinMs !== timing.electionTimeoutMinMs ||
      before.electionTimeoutMaxMs !== timing.electionTimeoutMaxMs ||
      before.candidateTimeout?.minMs !== timing.candidateTimeout?.minMs ||
      before.candidateTimeout?.maxMs !== timing.candidateTimeout?.maxMs
    ) {
      state.redrawElectionDeadline();
    }
  }
}
