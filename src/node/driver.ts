import type { Answer, Outcome, Wait } from '../shared/cluster/control/toLab';
import type { ClientRequest } from '../shared/cluster/control/toNode';
import type { Fact } from '../shared/cluster/facts';
import type { LogIndex } from '../shared/basics/ids';
import { Applier, type ApplierParts } from './applier';
import type { Clock, Timer } from './clock';
import { decodeCommand, type Command } from './kv/command';
import { Pace } from './pace';
import type { RaftCore } from './raft/core';
import type { Input, Message, Persist } from './raft/types';
import type { Storage } from './storage/storage';
import { MAX_COMMAND_BYTES, type Arrival, type Envelope } from './transport/wireFormat';

/** A message handled at least this late is reported as a stall of its sender or recipient, ms. */
const LATE_MESSAGE_MS = 10;

/** Receives events and timings from the driver that runs the Raft core. Times are cluster ms. */
export interface Observer {
  fact(fact: Fact, atMs: number): void;
  /** Reports the time from an empty AppendEntries to its reply, including simulated link delays. */
  roundTrip(ms: number): void;
  /** Reports a received RequestVote or reply: when its simulated link delay ended, and when the node handled it. */
  vote(dueMs: number, handledMs: number): void;
  persisted(ms: number): void;
  wrote(persist: Persist, atMs: number): void;
  waited(wait: Wait): void;
  stepped(): void;
}

export type DrivenCore = Pick<
  RaftCore,
  | 'step'
  | 'deadlineMs'
  | 'electionDeadlineMs'
  | 'currentTerm'
  | 'role'
  | 'leader'
  | 'canPropose'
  | 'transferTarget'
  | 'lastLogIndex'
  | 'entryAt'
>;

export interface DriverParts extends ApplierParts {
  readonly clock: Clock;
  /** The last index already applied to the store, from a snapshot. Defaults to 0. */
  readonly appliedIndex?: LogIndex;
  readonly core: DrivenCore;
  readonly storage: Storage;
  /** Whether every message waits for the node's writes, not only those that depend on them. Defaults to false. */
  readonly hasBlockingWrites?: () => boolean;
  /**
   * Sends a message to a peer.
   * @param sentMs start of the link's delay: when the core emitted the message, or when the write it waited for became
   * durable
   */
  readonly send: (envelope: Envelope, sentMs: number) => void;
  readonly observer: Observer;
}

interface Unsynced {
  readonly persist: Persist;
  readonly sinceMs: number;
  /** The last log index on disk that this write leaves unchanged; Infinity if it changes no entries. */
  readonly keptIndex: LogIndex;
}

/** An outgoing message that is held until earlier writes are durable. */
interface Held {
  /** The message is sent once all writes up to this sequence number are durable. */
  readonly sequence: number;
  readonly envelope: Envelope;
}

/**
 * Passes inputs to the Raft core and executes its outputs in the order that `Output` prescribes. Holds messages that
 * depend on a write until that write is durable.
 */
export class Driver {
  private readonly timer: Timer;
  /** True during a core step. If storage reports durability before `append` returns, the report is deferred. */
  private stepping = false;
  private appendedSequence = 0;
  private durableSequence = 0;
  private reportedSequence = 0;
  private readonly unsynced: Unsynced[] = [];
  private readonly held: Held[] = [];
  /** The message that the core is handling, kept so that the reply can echo its timestamp. */
  private incoming: Envelope | null = null;
  private readonly applier: Applier;
  private readonly pace = new Pace();
  private mayDelayHeartbeats = false;

  constructor(private readonly parts: DriverParts) {
    this.applier = new Applier(parts, parts.appliedIndex);
    this.timer = parts.clock.timer(() => {
      this.step({ type: 'tick' });
    });
    this.timer.set(parts.core.deadlineMs);
  }

  get appliedIndex(): LogIndex {
    return this.applier.appliedIndex;
  }

  /** The highest index up to which entries are both applied and durable on this server's disk. */
  get appliedOnDisk(): LogIndex {
    return Math.min(this.appliedIndex, ...this.unsynced.map(({ keptIndex }) => keptIndex));
  }

  /** Sets whether a leader may wait for its deadlines without polling, at the cost of slightly late heartbeats. */
  allowLateHeartbeats(isAllowed: boolean): void {
    this.mayDelayHeartbeats = isAllowed;
    this.setTimer();
  }

  step(input: Input): void {
    this.stepping = true;
    this.stepOnce(input);
    this.stepping = false;
    this.settle();
  }

  receive(arrival: Arrival): void {
    const { message } = arrival;
    const { core, clock, observer } = this.parts;
    const nowMs = clock.nowMs();
    const dueMs = core.electionDeadlineMs ?? Infinity;
    this.incoming = arrival;
    this.step({ type: 'message', message });
    this.incoming = null;
    if (dueMs < nowMs && core.electionDeadlineMs !== dueMs)
      observer.waited({ kind: 'cancelledTimer', fromMs: dueMs, forMs: nowMs - dueMs });
    this.tellDelay(arrival, nowMs);
  }

  /** Reports a received message's timing to the observer: a stall, a round-trip time, or the lateness of a vote. */
  private tellDelay({ message, stampUs, dueUs }: Arrival, handledMs: number): void {
    const { observer } = this.parts;
    const lateMs = handledMs - dueUs / 1000;
    if (dueUs > 0 && lateMs >= LATE_MESSAGE_MS)
      observer.waited({ kind: 'stall', fromMs: dueUs / 1000, forMs: lateMs });
    if (message.type === 'AppendEntriesReply') {
      if (stampUs > 0) observer.roundTrip(handledMs - stampUs / 1000);
    } else if (message.type === 'RequestVote' || message.type === 'RequestVoteReply') {
      observer.vote(dueUs / 1000, handledMs);
    }
  }

  /** Called by the storage when all writes up to `sequence` are durable. */
  durable(sequence: number): void {
    this.durableSequence = sequence;
    if (!this.stepping) this.settle();
  }

  /**
   * Handles client requests. A write is answered when its entry is applied, a read needs no entry, and a refused
   * request is answered immediately. The log keeps the commands' bytes without copying them.
   */
  request(requests: readonly ClientRequest[]): void {
    const { core, answer } = this.parts;
    const refused: Answer[] = [];
    const commands: Uint8Array[] = [];
    const reads: number[] = [];
    for (const { requestId, command } of requests) {
      const decoded = decodeCommand(command);
      const reason = this.refusalOf(command, decoded);
      if (reason !== null) {
        refused.push({ requestId, outcome: { ok: false, reason, leader: core.leader } });
        continue;
      }
      if (decoded?.type === 'get') {
        reads.push(requestId);
        this.applier.reader.expect(requestId, command);
        continue;
      }
      commands.push(command);
      this.applier.expect(core.lastLogIndex + commands.length, requestId);
    }
    if (refused.length > 0) answer(refused);
    if (commands.length > 0) this.propose(commands);
    if (reads.length > 0) this.step({ type: 'read', ids: reads });
  }

  private propose(commands: readonly Uint8Array[]): void {
    const nowMs = this.parts.clock.nowMs();
    this.pace.proposed(nowMs);
    this.step({ type: 'proposeAll', commands, moreFollow: this.pace.isBusy(nowMs) });
  }

  private refusalOf(
    command: Uint8Array,
    decoded: Command | null,
  ): Extract<Outcome, { ok: false }>['reason'] | null {
    const { core } = this.parts;
    if (command.length > MAX_COMMAND_BYTES) return 'tooLarge';
    if (decoded === null) return 'badCommand';
    if (core.transferTarget !== null) return 'transferring';
    return core.canPropose ? null : 'notLeader';
  }

  /** Sends the messages held for writes that are now durable and notifies the core, until no new write is durable. */
  private settle(): void {
    this.stepping = true;
    while (this.reportedSequence < this.durableSequence) {
      const sequence = this.durableSequence;
      this.reportedSequence = sequence;
      this.release(sequence);
      this.stepOnce({ type: 'persisted', sequence });
    }
    this.stepping = false;
  }

  private release(sequence: number): void {
    const { clock, observer } = this.parts;
    const nowMs = clock.nowMs();
    for (
      let write = this.unsynced[0];
      write !== undefined && write.persist.sequence <= sequence;
      write = this.unsynced[0]
    ) {
      const { persist, sinceMs } = write;
      const forMs = nowMs - sinceMs;
      observer.persisted(forMs);
      observer.wrote(persist, nowMs);
      if (persist.hardState !== null) observer.waited({ kind: 'write', fromMs: sinceMs, forMs });
      this.unsynced.shift();
    }
    const left = this.held.findIndex((next) => next.sequence > sequence);
    const free = this.held.splice(0, left < 0 ? this.held.length : left);
    for (const [place, { envelope }] of free.entries()) {
      const next = free[place + 1]?.envelope.message;
      if (next === undefined || !saysAllOf(next, envelope.message)) this.parts.send(envelope, nowMs);
    }
  }

  private stepOnce(input: Input): void {
    const { core, clock, observer } = this.parts;
    const nowMs = clock.nowMs();
    const output = core.step(input, nowMs);
    const blocks = this.parts.hasBlockingWrites?.() === true;
    if (!blocks)
      for (const message of output.sendNow) this.parts.send(this.envelopeOf(message, nowMs), nowMs);
    if (output.persist !== null) this.persist(output.persist, nowMs);
    // Read the clock again: blocking storage has finished the write by now, and the link's delay starts after it.
    const sentMs = output.persist === null ? nowMs : clock.nowMs();
    if (blocks) this.sendOncePersisted(output.sendNow, sentMs);
    this.sendOncePersisted(output.sendOncePersisted, sentMs);
    // Notify the observer only after sending, so that it cannot delay a vote.
    for (const fact of output.facts) observer.fact(fact, nowMs);
    // Fail pending clients before applying: a new leader may have committed a different entry at a client's index.
    if (core.role !== 'leader') this.applier.loseClients(core.leader);
    if (output.install !== undefined) this.applier.install(output.install);
    if (output.reads !== undefined) this.applier.reader.confirm(output.reads);
    this.applier.applyTo(output.applyTo);
    this.setTimer();
    observer.stepped();
  }

  private setTimer(): void {
    const { core } = this.parts;
    this.timer.set(core.deadlineMs, this.mayDelayHeartbeats && core.role === 'leader');
  }

  private persist(persist: Persist, nowMs: number): void {
    this.appendedSequence = persist.sequence;
    const { log, snapshot } = persist;
    const keptIndex =
      snapshot !== undefined ? this.appliedOnDisk : log === null ? Infinity : log.fromIndex - 1;
    this.unsynced.push({ persist, sinceMs: nowMs, keptIndex });
    this.parts.storage.append(persist);
  }

  private sendOncePersisted(messages: readonly Message[], nowMs: number): void {
    for (const message of messages) {
      const envelope = this.envelopeOf(message, nowMs);
      const mayLeave = this.held.length === 0 && this.appendedSequence <= this.durableSequence;
      if (mayLeave) this.parts.send(envelope, nowMs);
      // A held message gets no timestamp, because its round-trip time would include the disk write.
      else this.held.push({ sequence: this.appendedSequence, envelope: { message, stampUs: 0 } });
    }
  }

  private envelopeOf(message: Message, nowMs: number): Envelope {
    return { message, stampUs: this.stampOf(message, nowMs) };
  }

  /**
   * Returns a message's round-trip timestamp in µs, or 0. Only heartbeats are timed, as replies to entries wait for the
   * follower's disk.
   */
  private stampOf(message: Message, nowMs: number): number {
    if (message.type === 'AppendEntries') return message.entries.length === 0 ? Math.floor(nowMs * 1000) : 0;
    const answered = this.incoming;
    return message.type === 'AppendEntriesReply' && answered?.message.from === message.to
      ? answered.stampUs
      : 0;
  }
}

/** True if `later` is a successful AppendEntries reply that supersedes `earlier`, so only `later` need be sent. */
function saysAllOf(later: Message, earlier: Message): boolean {
  return (
    later.type === 'AppendEntriesReply' &&
    earlier.type === 'AppendEntriesReply' &&
    later.success &&
    earlier.success &&
    later.to === earlier.to &&
    later.term === earlier.term &&
    later.index >= earlier.index &&
    later.round >= earlier.round
  );
}
