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

const PROGRESS_STEPS = 4096;

/** Callbacks for the events of a virtual cluster, called synchronously as they happen. */
export interface ClusterObserver {
  fact(stamped: StampedFact): void;
  /** Called when a message is sent. `arrivesMs` is Infinity if it is lost, its link is cut, or its receiver is down. */
  message?(message: Message, sentMs: number, arrivesMs: number): void;
  /** Called when a node has confirmed its clients' pending reads. */
  confirmed?(node: NodeId, reads: ConfirmedReads): void;
  /** Called when a node applies its committed entries up to `index`. */
  applied?(node: NodeId, index: number): void;
  /**
   * Called after a node has crashed because its core found a Raft invariant violated. If omitted, the error is thrown.
   */
  died?(node: NodeId, why: string): void;
}

/** Event: a node's writes up to `sequence` are durable, so the messages that waited for them can be sent. */
interface Persisted {
  readonly type: 'persisted';
  readonly node: Node;
  /**
   * Sequence number of the completed disk write. Null if the step that produced `messages` wrote nothing itself, so
   * that they waited for an earlier write.
   */
  readonly sequence: number | null;
  readonly messages: readonly Message[];
}

/** Event: a node handles a message that arrived earlier, after its reaction time. */
interface Reading {
  readonly type: 'reading';
  readonly node: Node;
  readonly message: Message;
}

/** Event: an action scheduled with `VirtualCluster.plan` is due. */
interface Planned {
  readonly type: 'planned';
  readonly action: () => void;
}

interface Node {
  readonly core: RaftCore;
  readonly clock: ServerClock;
  /** The deadline that the node's timer is set to, on the node's own clock. */
  deadlineMs: number;
  /** Time at which the node's latest write becomes durable. */
  durableMs: number;
  /** Time at which the node handles its most recently arrived message. Its timer cannot fire before then. */
  busyUntilMs: number;
  /** The latest time passed to the node's core, on the node's own clock. */
  coreMs: number;
  /** Events queued while the node is paused, or null if it is running. */
  inbox: (Message | Persisted)[] | null;
}

/**
 * A cluster in virtual time: the same Raft core as in the real nodes, driven by an event queue. Time jumps from one
 * event to the next. Messages to servers that have crashed or were never started are dropped.
 */
export class VirtualCluster {
  readonly #delays: DelayModel;
  readonly #observer: ClusterObserver;
  /** Number of events and timers handled, over all trials. */
  steps = 0;
  /** Called after every `PROGRESS_STEPS` steps. It may throw to end the simulation. */
  onProgress: (() => void) | null = null;
  readonly #queue = new EventQueue<Message | Persisted | Reading | Planned>();
  /** Running or paused nodes, indexed by node id like the disks and timers. */
  #nodes: (Node | undefined)[] = [];
  #disks: (Disk | undefined)[] = [];
  readonly #timers = new Timers();
  readonly #keepsDisks: boolean;
  #faults: LinkFaults = NO_FAULTS;
  #nowMs = 0;

  /** @param keepsDisks whether to keep each server's durable state, so that it can restart after a crash */
  constructor(world: DelayModel, observer: ClusterObserver, keepsDisks = false) {
    this.#delays = world;
    this.#observer = observer;
    this.#keepsDisks = keepsDisks;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Resets the cluster to time 0, with no servers, messages or faults. */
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

  crash(id: NodeId): void {
    this.#nodes[id] = undefined;
    this.#timers.set(id, Infinity);
  }

  /** Returns a crashed server's durable state, or undefined if disks are not kept or the server never ran. */
  diskOf(id: NodeId): RestoredState | undefined {
    return this.#disks[id]?.restored();
  }

  /** Returns a server's current term, read from its disk if it is down, or 0 if unknown. */
  termOf(id: NodeId): number {
    return (this.core(id) ?? this.diskOf(id))?.currentTerm ?? 0;
  }

  /** The running, unpaused leader with the highest term, or null if there is none. */
  get leader(): NodeId | null {
    let found: RaftCore | null = null;
    for (const node of this.#nodes) {
      if (node?.inbox !== null || node.core.role !== 'leader') continue;
      if (node.core.currentTerm > (found?.currentTerm ?? -1)) found = node.core;
    }
    return found?.id ?? null;
  }

  /** Pauses a server. Its timer is suspended and incoming messages are queued. */
  pause(id: NodeId): void {
    const node = this.#nodes[id];
    if (node === undefined || node.inbox !== null) return;
    node.inbox = [];
    this.#timers.set(id, Infinity);
  }

  /** Resumes a paused server. Like a real process, it handles queued messages before any expired timer. */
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

  /** Replaces the link faults. Messages already in flight still arrive. */
  setFaults(faults: LinkFaults): void {
    this.#faults = faults;
  }

  plan(atMs: number, action: () => void): void {
    this.#queue.push(atMs, { type: 'planned', action });
  }

  /** Sends a message on behalf of a server with no simulated core. It is dropped if it arrives before `fromMs`. */
  send(message: Message, sentMs: number, fromMs: number): void {
    const arrivesMs = sentMs + this.#delays.messageDelayMs(message, sentMs);
    this.#observer.message?.(message, sentMs, arrivesMs);
    if (arrivesMs !== Infinity && arrivesMs >= fromMs) this.#queue.push(arrivesMs, message);
  }

  /** Time at which the next timer fires, or Infinity if none is set. */
  get nextTimerMs(): number {
    return this.#timers.nextMs;
  }

  /** Time of the next event or timer, or Infinity if there is none. */
  get nextEventMs(): number {
    return Math.min(this.nextTimerMs, this.#queue.nextMs);
  }

  /** Advances virtual time to the next event and handles it. */
  advance(): void {
    this.steps += 1;
    if (this.steps % PROGRESS_STEPS === 0) this.onProgress?.();
    // On a tie, a message precedes a timer, because it was sent earlier.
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
      // Drop the event if the node has crashed since it was queued.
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
    // Floating-point rounding must not leave the core's clock just short of its deadline.
    node.coreMs = Math.max(node.coreMs, node.deadlineMs);
    this.#step(node, { type: 'tick' });
  }

  /** Passes an input to a node's core now. Does nothing if the node is down or paused. */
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
    const { persist, sendNow } = output;
    let { sendOncePersisted } = output;
    if (this.#delays.hasBlockingWrites === true) sendOncePersisted = [...sendNow, ...sendOncePersisted];
    else this.#sendAll(sendNow);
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

  /** Sets the node's timer to its core's deadline plus any simulated lateness. A paused node's timer is off. */
  #setTimer(node: Node): void {
    const { core, clock, busyUntilMs } = node;
    const deadlineMs = (node.deadlineMs = core.deadlineMs);
    const isStopped = node.inbox !== null || deadlineMs === Infinity;
    const fireMs = isStopped ? Infinity : seenMs(deadlineMs, clock) + this.#delays.timerLateMs();
    this.#timers.set(core.id, Math.max(this.#nowMs, busyUntilMs, fireMs));
  }
}
