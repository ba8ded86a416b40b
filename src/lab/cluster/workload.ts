import { isDeepStrictEqual } from 'node:util';
import type { Detour } from '../../shared/cluster/clientCommand';
import type { Answer } from '../../shared/cluster/control/toLab';
import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { NO_LOAD, usesKeys, type Load } from '../../shared/cluster/load';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import { setFineTimeout } from '../../node/fineTimeout';
import type { Random } from '../../node/random';
import { betweenMs } from './arrivals';
import { bulkLoad } from './bulkLoad';
import { Clients, type ClientPort, type Job, type JobEnd } from './clients';
import { changesNothing, KeyedLoad } from './keyedLoad';

/** So many commands wait at most, for a leader most of all. */
const MAX_WAITING = 100_000;
/** While there is a leader, a command of the load that has waited so long for a free client is dropped, ms. */
const MAX_WAIT_MS = 2_000;
/** How often what waits is tried again while nothing new is due, ms. */
const TURN_MS = 4;
/** The same for hosted clusters, which call `followLeader` instead of waiting for a turn. */
const HOSTED_TURN_MS = 100;
/** A command that is sent this late shows a stall of the lab: garbage collections are shorter, ms. */
const LATE_COMMAND_MS = 100;
/** How long one command of a person is tried, ms. */
const PERSONAL_TIMEOUT_MS = 10_000;

export interface WorkloadPort extends ClientPort {
  /** The cluster does not keep up with so many commands a second. Told once for each load. */
  heldBack(perSecond: number): void;
  /** The lab sent a command of an open load this much too late. */
  stalled?(fromMs: number, forMs: number): void;
  /** What the load's clients do with keys, and hear. */
  client(event: ClientEvent): void;
  /** The end of the last suspension or freeze, monotonic ms. Commands that were due meanwhile are not sent. */
  resumedMs(): number;
}

/**
 * What clients ask of a cluster: a load, and single commands of people.
 *
 * With an open load, when each command is due stands beforehand, and its latency counts from then on, so neither a
 * cluster without a leader nor a client that is late itself is spared (no coordinated omission). Only where a cluster
 * does not keep up are commands dropped, as the line would grow without end. With a closed load, a client sends its next
 * command when the last is answered.
 */
export class Workload {
  readonly #port: WorkloadPort;
  readonly #clients: Clients;
  readonly #load: KeyedLoad;
  readonly #random: Random;
  /** For a free client, or for a leader, the oldest first. */
  readonly #waiting: Job[] = [];
  /** Who leads, and since when clients know of it. */
  #served: { readonly leader: NodeId; readonly sinceMs: number } | null = null;
  #people = 0;
  #asked = NO_LOAD;
  #loadSinceMs = 0;
  /** Of an open load: when its next command is due; Infinity when none is. */
  #dueMs = Infinity;
  #toldHeldBack = false;
  #isFrozen = false;
  #cancelTurn: (() => void) | null = null;
  /** When the timer is to fire. */
  #turnMs = 0;

  /** @param random for arrivals, keys and reads */
  constructor(
    port: WorkloadPort,
    random: Random,
    private readonly isHosted = false,
  ) {
    this.#port = port;
    this.#random = random;
    this.#clients = new Clients(port);
    this.#load = new KeyedLoad((event) => {
      port.client(event);
    });
  }

  /** When the oldest command without an acknowledgement was issued; null when all are acknowledged. */
  get oldestOpenMs(): number | null {
    const oldestMs = Math.min(this.#waiting[0]?.issuedMs ?? Infinity, this.#clients.oldestMs);
    return oldestMs === Infinity ? null : oldestMs;
  }

  /** What is under way of an earlier load is still followed to its end. */
  setLoad(load: Load): void {
    if (isDeepStrictEqual(load, this.#asked)) return;
    this.#asked = load;
    this.#load.ordinary = usesKeys(load) ? bulkLoad(load, this.#random) : changesNothing;
    this.#loadSinceMs = monotonicMs();
    this.#dueMs = this.#loadSinceMs;
    this.#planNext();
    // A trial ends with a command, so hosted clusters with the same phase would restart their nodes all at once.
    if (this.isHosted && this.#dueMs < Infinity)
      this.#dueMs -= this.#random() * (this.#dueMs - this.#loadSinceMs);
    this.#toldHeldBack = false;
    this.#attend();
  }

  /** A name for somebody who sends commands, which nobody else has. */
  newClient(): string {
    this.#people += 1;
    return `client ${this.#people}`;
  }

  /**
   * One command of a person, sent to `node` first. It is followed until it is applied or refused, 10 s at most.
   *
   * @param onDetour told of each node that was asked in vain
   */
  send(content: Job['content'], node: NodeId, onDetour: (detour: Detour) => void): Promise<JobEnd> {
    return new Promise((resolve) => {
      const ended = (end: JobEnd): void => {
        clearTimeout(timeout);
        resolve(end);
      };
      const job: Job = { content, issuedMs: monotonicMs(), follower: { detour: onDetour, ended } };
      const giveUp = this.#clients.startPersonal(job, node);
      const timeout = setTimeout(giveUp, PERSONAL_TIMEOUT_MS);
      this.#attend();
    });
  }

  /** Sends waiting commands at once if the leader has changed. */
  followLeader(): void {
    if (this.#cancelTurn !== null && this.#port.leader() !== (this.#served?.leader ?? null)) this.#turn();
  }

  /** @param atMs when the node answered; absent: now */
  answered(node: NodeId, answers: readonly Answer[], atMs?: number): void {
    this.#clients.answered(node, answers, atMs);
    this.#issueClosed();
    this.#startWaiting();
    this.#attend();
  }

  /** A node is gone: commands that it had under way are sent again, under the same number. */
  nodeGone(node: NodeId): void {
    this.#clients.nodeGone(node);
    this.#attend();
  }

  /** No command is sent until `thaw`. */
  freeze(): void {
    this.#isFrozen = true;
    this.#cancelTurn?.();
    this.#cancelTurn = null;
  }

  thaw(): void {
    this.#isFrozen = false;
    // Commands that waited through the freeze do not show that the cluster is too slow.
    this.#loadSinceMs = monotonicMs();
    this.#attend();
  }

  stop(): void {
    this.#asked = NO_LOAD;
    this.#dueMs = Infinity;
    this.#cancelTurn?.();
    this.#cancelTurn = null;
    this.#clients.stop();
    this.#waiting.length = 0;
  }

  /** Takes the next turn in time, while there is anything to do. */
  #attend(): void {
    const isIdle = this.#clients.areIdle && this.#waiting.length === 0 && !this.#asked.clients;
    if (this.#isFrozen || (this.#dueMs === Infinity && isIdle)) return;
    const nowMs = monotonicMs();
    const turnMs = isIdle
      ? this.#dueMs
      : Math.min(nowMs + (this.isHosted ? HOSTED_TURN_MS : TURN_MS), this.#dueMs);
    if (this.#cancelTurn !== null) {
      if (this.#turnMs <= turnMs) return;
      this.#cancelTurn();
    }
    this.#turnMs = turnMs;
    this.#cancelTurn = setFineTimeout(
      () => {
        this.#cancelTurn = null;
        this.#turn();
      },
      Math.ceil(turnMs - nowMs),
    );
  }

  #turn(): void {
    this.#dueMs = Math.max(this.#dueMs, this.#port.resumedMs());
    const nowMs = monotonicMs();
    const leader = this.#port.leader();
    if (leader === null) this.#served = null;
    else if (leader !== this.#served?.leader) this.#served = { leader, sinceMs: nowMs };
    if (nowMs - this.#dueMs >= LATE_COMMAND_MS) this.#port.stalled?.(this.#dueMs, nowMs - this.#dueMs);
    this.#issueOpen(nowMs);
    this.#issueClosed();
    this.#dropOverdue(nowMs);
    if (leader !== null) this.#clients.sendAgain(leader);
    this.#startWaiting();
    this.#attend();
  }

  /** Puts in line what has become due. */
  #issueOpen(nowMs: number): void {
    while (this.#dueMs <= nowMs) {
      if (this.#waiting.length < MAX_WAITING) this.#waiting.push(this.#load.next(this.#dueMs));
      else this.#holdBack();
      this.#planNext();
    }
  }

  #planNext(): void {
    const { clientLoadPerSecond, arrivals } = this.#asked;
    if (clientLoadPerSecond === 0) this.#dueMs = Infinity;
    else this.#dueMs += betweenMs(clientLoadPerSecond, arrivals === 'poisson' ? this.#random : null);
  }

  /** Puts in line the next command of each client of a closed load that has none. */
  #issueClosed(): void {
    const free = (this.#asked.clients ?? 0) - this.#clients.busy - this.#waiting.length;
    if (free <= 0) return;
    const nowMs = monotonicMs();
    for (let client = 0; client < free; client += 1) this.#waiting.push(this.#load.next(nowMs));
  }

  #dropOverdue(nowMs: number): void {
    const overdueMs = nowMs - MAX_WAIT_MS;
    if (this.#served === null || this.#served.sinceMs > overdueMs) return;
    const kept = this.#waiting.findIndex((job) => job.issuedMs > overdueMs);
    const dropped = this.#waiting.splice(0, kept < 0 ? this.#waiting.length : kept);
    // Those of an earlier load say nothing of this one.
    if (dropped.some(({ issuedMs }) => issuedMs > this.#loadSinceMs)) this.#holdBack();
  }

  #holdBack(): void {
    if (this.#toldHeldBack) return;
    this.#toldHeldBack = true;
    this.#port.heldBack(this.#asked.clientLoadPerSecond);
  }

  #startWaiting(): void {
    if (this.#isFrozen) return;
    const leader = this.#port.leader();
    const count = Math.min(this.#waiting.length, this.#clients.free);
    if (leader !== null && count > 0) this.#clients.start(this.#waiting.splice(0, count), leader);
  }
}
