import { messageOf } from '../../shared/basics/errors';
import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { LinkConditions } from '../../shared/cluster/linkConditions';
import type { RaftCore } from '../../node/raft/core';
import type { ConfirmedReads, Input, Message, Output, RestoredState } from '../../node/raft/types';
import { voteLostWith } from '../../node/transport/outbound';
import { conditionsOf, isCut, NO_FAULTS, type LinkFaults } from '../cluster/linkFaults';
import type { DelayModel } from './delayModel';
import { Disk } from './disk';
import { EventQueue } from './eventQueue';
import { seenMs, TRUE_CLOCK, type ServerClock } from './serverClock';
import { Timers } from './timers';

/** Sees what happens, as it happens. */
export interface ClusterObserver {
  fact(stamped: StampedFact): void;
  /** A message was sent. It arrives at `arrivesMs`; Infinity when it is lost, or cut off, or its receiver is down. */
  message?(message: Message, sentMs: number, arrivesMs: number): void;
  /** Reads of a node's clients are confirmed. */
  confirmed?(node: NodeId, reads: ConfirmedReads): void;
  /** A node applies its committed entries up to `index`. */
  applied?(node: NodeId, index: number): void;
  /** A node's core found Raft's guarantees broken, and its process has ended. Absent: the error is thrown. */
  died?(node: NodeId, why: string): void;
}

/** A node's writes up to `sequence` are durable: the messages that waited for them may be sent. */
interface Persisted {
  readonly type: 'persisted';
  readonly node: Node;
  /** Null when the write itself is reported by an earlier event, and only messages waited. */
  readonly sequence: number | null;
  readonly messages: readonly Message[];
}

/** A node reads a message that has arrived. */
interface Reading {
  readonly type: 'reading';
  readonly node: Node;
  readonly message: Message;
}

/** An action planned with `plan`. */
interface Planned {
  readonly type: 'planned';
  readonly action: () => void;
}

interface Node {
  readonly core: RaftCore;
  readonly clock: ServerClock;
  /** What its timer is set to, on the node's clock. */
  deadlineMs: number;
  /** When its latest write is durable. */
  durableMs: number;
  /** When it reads the latest message that has arrived. Its timer waits until then. */
  busyUntilMs: number;
  /** The latest time that its core was given, on its clock. */
  coreMs: number;
  /** What has arrived while it is paused; null while it runs. */
  inbox: (Message | Persisted)[] | null;
}

/**
 * A cluster in virtual time: the Raft core of the real nodes, driven by an event queue. Time jumps from one event to
 * the next. Messages to servers that have crashed, or were never started, vanish.
 */
export class VirtualCluster {
  readonly #delays: DelayModel;
  readonly #observer: ClusterObserver;
  readonly #queue = new EventQueue<Message | Persisted | Reading | Planned>();
  /** Indexed by node id, like the disks and timers. */
  #nodes: (Node | undefined)[] = [];
  #disks: (Disk | undefined)[] = [];
  readonly #timers = new Timers();
  readonly #keepsDisks: boolean;
  #faults: LinkFaults = NO_FAULTS;
  #nowMs = 0;

  /** @param keepsDisks whether crashed servers can be restarted with what they wrote */
  constructor(world: DelayModel, observer: ClusterObserver, keepsDisks = false) {
    this.#delays = world;
    this.#observer = observer;
    this.#keepsDisks = keepsDisks;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Starts again at time 0, without servers or messages. */
  reset(): void {
    this.#queue.clear();
    this.#nodes = [];
    this.#disks = [];
    this.#faults = NO_FAULTS;
    this.#timers.clear();
    this.#nowMs = 0;
  }

  start(core: RaftCore, clock = TRUE_CLOCK, restored: RestoredState | null = null): void {
    const node: Node = {
      core,
      clock,
      deadlineMs: NaN,
      durableMs: -Infinity,
      busyUntilMs: -Infinity,
      coreMs: -Infinity,
      inbox: null,
    };
    this.#nodes[core.id] = node;
    if (this.#keepsDisks && restored !== null) this.#disks[core.id] = new Disk(restored);
    this.#setTimer(node);
  }

  /** Ends a server's process. */
  crash(id: NodeId): void {
    this.#nodes[id] = undefined;
    this.#timers.set(id, Infinity);
  }

  /** What a crashed server left on its disk; undefined when disks are not kept, or it never ran. */
  diskOf(id: NodeId): RestoredState | undefined {
    return this.#disks[id]?.restored();
  }

  /** A server's term: of its process, or else on its disk. */
  termOf(id: NodeId): number {
    return (this.core(id) ?? this.diskOf(id))?.currentTerm ?? 0;
  }

  /** The running leader of the highest term; null when nobody leads. */
  get leader(): NodeId | null {
    let found: RaftCore | null = null;
    for (const node of this.#nodes) {
      if (node?.inbox !== null || node.core.role !== 'leader') continue;
      if (node.core.currentTerm > (found?.currentTerm ?? -1)) found = node.core;
    }
    return found?.id ?? null;
  }

  /** Stops a server. Its timers and messages wait. */
  pause(id: NodeId): void {
    const node = this.#nodes[id];
    if (node === undefined || node.inbox !== null) return;
    node.inbox = [];
    this.#timers.set(id, Infinity);
  }

  /** Continues a paused server. It reads what has arrived before it acts upon a deadline, as a real process does. */
  resume(id: NodeId): void {
    const node = this.#nodes[id];
    const inbox = node?.inbox ?? null;
    if (node === undefined || inbox === null) return;
    node.inbox = null;
    for (const event of inbox) if (this.#nodes[id] === node) this.#handle(node, event);
    if (this.#nodes[id] === node) this.#setTimer(node);
  }

  /** The core of a server, paused or not; null when the server is down. */
  core(id: NodeId): RaftCore | null {
    return this.#nodes[id]?.core ?? null;
  }

  isPaused(id: NodeId): boolean {
    return (this.#nodes[id]?.inbox ?? null) !== null;
  }

  get faults(): LinkFaults {
    return this.#faults;
  }

  /** Messages that are on their way already still arrive. */
  setFaults(faults: LinkFaults): void {
    this.#faults = faults;
  }

  /** Plans an action. */
  plan(atMs: number, action: () => void): void {
    this.#queue.push(atMs, { type: 'planned', action });
  }

  /** Sends a message of a server that has no core here. It is ignored when it arrives before `fromMs`. */
  send(message: Message, sentMs: number, fromMs: number): void {
    const arrivesMs = sentMs + this.#delays.messageDelayMs(message, sentMs);
    this.#observer.message?.(message, sentMs, arrivesMs);
    if (arrivesMs !== Infinity && arrivesMs >= fromMs) this.#queue.push(arrivesMs, message);
  }

  /** When the next timer fires; Infinity when there is none. */
  get nextTimerMs(): number {
    return this.#timers.nextMs;
  }

  /** When the next event is; Infinity when there is none. */
  get nextEventMs(): number {
    return Math.min(this.nextTimerMs, this.#queue.nextMs);
  }

  /** Advances to the next event. */
  advance(): void {
    // A message of the same time was sent earlier, so it comes first.
    if (this.#queue.nextMs <= this.nextTimerMs) this.#deliver();
    else this.#tick();
  }

  #deliver(): void {
    const atMs = this.#queue.nextMs;
    const event = this.#queue.pop();
    if (event === undefined) return;
    this.#nowMs = atMs;
    const { type } = event;
    if (type === 'planned') {
      event.action();
    } else if (type === 'persisted' || type === 'reading') {
      const { node } = event;
      // Its process has ended meanwhile.
      if (this.#nodes[node.core.id] !== node) return;
      this.#receive(node, type === 'persisted' ? event : event.message);
    } else {
      const node = this.#nodes[event.to];
      if (node !== undefined) this.#arrive(node, event);
    }
  }

  #arrive(node: Node, message: Message): void {
    node.busyUntilMs = Math.max(node.busyUntilMs, this.#nowMs + this.#delays.reactionMs());
    if (node.busyUntilMs <= this.#nowMs) {
      this.#receive(node, message);
      return;
    }
    this.#queue.push(node.busyUntilMs, { type: 'reading', node, message });
    const { id } = node.core;
    if (this.#timers.of(id) < node.busyUntilMs) this.#timers.set(id, node.busyUntilMs);
  }

  #receive(node: Node, event: Message | Persisted): void {
    if (node.inbox === null) this.#handle(node, event);
    else node.inbox.push(event);
  }

  #handle(node: Node, event: Message | Persisted): void {
    if (event.type !== 'persisted') {
      this.#step(node, { type: 'message', message: event });
      return;
    }
    this.#sendAll(event.messages);
    if (event.sequence !== null) this.#durable(node, event.sequence);
  }

  #durable(node: Node, sequence: number): void {
    this.#disks[node.core.id]?.durable(sequence);
    this.#step(node, { type: 'persisted', sequence });
  }

  #tick(): void {
    this.#nowMs = this.#timers.nextMs;
    const node = this.#nodes[this.#timers.next];
    if (node === undefined) return;
    // Rounding must not leave it just before its deadline.
    node.coreMs = Math.max(node.coreMs, node.deadlineMs);
    this.#step(node, { type: 'tick' });
  }

  /** Gives an input to a node now. One that is down or paused takes none. */
  step(id: NodeId, input: Input): void {
    const node = this.#nodes[id];
    if (node?.inbox === null) this.#step(node, input);
  }

  #step(node: Node, input: Input): void {
    const nowMs = Math.max(node.coreMs, this.#nowMs * node.clock.rate);
    node.coreMs = nowMs;
    let output: Output;
    try {
      output = node.core.step(input, nowMs);
    } catch (error) {
      if (this.#observer.died === undefined) throw error;
      this.crash(node.core.id);
      this.#observer.died(node.core.id, messageOf(error));
      return;
    }
    this.#process(node, output);
    if (node.core.deadlineMs !== node.deadlineMs) this.#setTimer(node);
  }

  #process(node: Node, output: Output): void {
    const { id } = node.core;
    for (const fact of output.facts) this.#observer.fact({ atMs: this.#nowMs, node: id, fact });
    this.#sendAll(output.sendNow);
    const { persist, sendOncePersisted } = output;
    if (persist !== null) {
      this.#disks[id]?.write(persist);
      const durableMs = this.#nowMs + this.#delays.persistDelayMs(id);
      node.durableMs = Math.max(node.durableMs, durableMs);
    }
    if (output.reads !== undefined) this.#observer.confirmed?.(id, output.reads);
    if (output.applyTo > output.applyFrom) this.#observer.applied?.(id, output.applyTo);
    if (node.durableMs <= this.#nowMs) {
      this.#sendAll(sendOncePersisted);
      if (persist !== null) this.#durable(node, persist.sequence);
    } else if (persist !== null || sendOncePersisted.length > 0) {
      this.#queue.push(node.durableMs, {
        type: 'persisted',
        node,
        sequence: persist === null ? null : persist.sequence,
        messages: sendOncePersisted,
      });
    }
  }

  #sendAll(messages: readonly Message[]): void {
    for (const message of messages) {
      const own = this.#ownConditions(message);
      const arrivesMs = this.#arrivalMs(message, own);
      this.#observer.message?.(message, this.#nowMs, arrivesMs);
      if (arrivesMs !== Infinity) {
        this.#queue.push(arrivesMs, message);
        if (own !== undefined && this.#delays.arrivesTwice?.(own) === true) {
          this.#queue.push(this.#arrivalMs(message, { ...own, loss: 0 }), message);
        }
      } else if (this.#nodes[message.to] !== undefined) this.#lost(message);
    }
  }

  #lost(message: Message): void {
    const fact = voteLostWith(message);
    if (fact !== null) this.#observer.fact({ atMs: this.#nowMs, node: message.from, fact });
  }

  #ownConditions({ from, to }: Message): LinkConditions | undefined {
    return this.#faults.conditions.size === 0 ? undefined : conditionsOf(this.#faults, from, to);
  }

  #arrivalMs(message: Message, own: LinkConditions | undefined): number {
    const { from, to } = message;
    if (this.#nodes[to] === undefined) return Infinity;
    if (this.#faults !== NO_FAULTS && isCut(this.#faults, from, to)) return Infinity;
    return this.#nowMs + this.#delays.messageDelayMs(message, this.#nowMs, own);
  }

  /** The timer fires at the core's deadline or somewhat later, but not while the node is paused. */
  #setTimer(node: Node): void {
    const { core, clock, busyUntilMs } = node;
    const deadlineMs = (node.deadlineMs = core.deadlineMs);
    const isStopped = node.inbox !== null || deadlineMs === Infinity;
    const fireMs = isStopped ? Infinity : seenMs(deadlineMs, clock) + this.#delays.timerLateMs();
    this.#timers.set(core.id, Math.max(this.#nowMs, busyUntilMs, fireMs));
  }
}
