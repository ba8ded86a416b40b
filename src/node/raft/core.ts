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
 * One Raft server as a deterministic state machine: each step takes an input and the time, and returns the effects to
 * perform. It has no I/O, no clock, and no randomness except the generator it is given. The UDP node, the simulator and
 * the conformance tests all drive this class.
 *
 * Times are fractional ms on the caller's clock. `nowMs` must never decrease.
 */
export class RaftCore {
  readonly #state: RaftState;
  #applied: LogIndex = 0;

  /**
   * @param restored the state recovered from disk, or null on a first start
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
  /** Index of the last entry removed by compaction, or 0 if none was. */
  get compactedIndex(): LogIndex {
    return this.#state.log.base.index;
  }
  get lastLogTerm(): Term {
    return this.#state.log.lastTerm;
  }
  get durableIndex(): LogIndex {
    return this.#state.durableIndex;
  }
  /** The leader's replication progress for each follower. Empty on other servers. */
  get followers(): readonly Readonly<Pick<Progress, 'id' | 'matchIndex' | 'nextIndex'>>[] {
    return this.#state.progress;
  }
  get configuration(): Configuration {
    return this.#state.configuration;
  }
  get isConfigurationCommitted(): boolean {
    return this.#state.isConfigurationCommitted;
  }
  get timing(): Timing {
    return this.#state.timing;
  }
  /** The servers that granted this candidate a vote or pre-vote, including itself. */
  get votesGranted(): readonly NodeId[] {
    return this.#state.votesGranted;
  }
  /** True if this server lost an election in the current term and knows of no leader yet. */
  get lostElection(): boolean {
    return this.#state.lostElection && this.#state.leader === null;
  }
  /** When the election timer was last reset. Null for a server without that timer, such as a leader or learner. */
  get electionFromMs(): number | null {
    return this.#hasElectionTimer ? this.#state.electionFromMs : null;
  }
  get electionDeadlineMs(): number | null {
    return this.#hasElectionTimer ? this.#state.electionDeadlineMs : null;
  }
  get #hasElectionTimer(): boolean {
    return this.#state.role !== 'leader' && this.#state.mayLead;
  }
  /** Whether the server accepts commands: true only for a leader that is not transferring leadership. */
  get canPropose(): boolean {
    return this.#state.role === 'leader' && this.#state.transfer === null;
  }
  /** The target of the leadership transfer in progress, or null if there is none. */
  get transferTarget(): NodeId | null {
    return this.#state.transfer?.target ?? null;
  }

  /** Returns why a membership change would be refused now, or null if it would be accepted. */
  whyNoChange(change: ServerChange): ChangeRefusal | null {
    return whyNoChange(this.#state, change);
  }

  /** Returns the configuration in effect at `index`, which must be at least `compactedIndex`. */
  configurationAt(index: LogIndex): Configuration {
    return this.#state.log.configurations.at(index);
  }

  /** When the next `tick` input is due, ms, or Infinity if no timer is running. */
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

  /** The hard state and log as they will be on disk once all pending writes finish. */
  get logged(): LoggedState {
    const { hardState, log } = this.#state;
    return { ...hardState, base: log.base, entries: log.entriesFrom(log.base.index + 1) };
  }

  /** Returns the term of the entry at `index`, or 0 if the log has no such entry. */
  termAt(index: LogIndex): Term {
    return this.#state.log.termAt(index);
  }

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
    // Exceptions to the term rule of §5.1: RequestVote applies it in its own handler (pre-votes, live leader), and a
    // granted pre-vote carries the requested term, which has not started yet.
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

  /**
   * Applies new timing. A changed timeout range redraws the election deadline; shorter leader deadlines apply at once.
   */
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
