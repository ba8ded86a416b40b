import { isDeepStrictEqual } from 'node:util';
import type { Detour } from '../../shared/cluster/clientCommand';
import type { Answer } from '../../shared/cluster/control/toLab';
import type { NodeId } from '../../shared/basics/ids';
import type { ClusterClock } from '../basics/clusterClock';
import { NO_LOAD, usesKeys, type Load } from '../../shared/cluster/load';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import { setFineTimeout } from '../../node/fineTimeout';
import type { Random } from '../../node/random';
import { betweenMs } from './arrivals';
import { bulkLoad } from './bulkLoad';
import { Clients, type ClientPort, type Job, type JobEnd } from './clients';
import { changesNothing, KeyedLoad } from './keyedLoad';

/** Maximum number of queued client commands. The queue fills mainly while there is no leader. */
const MAX_WAITING = 100_000;
/** While there is a leader, a load command that has waited this long for a free client is dropped, ms. */
const MAX_WAIT_MS = 2_000;
/** Interval between retries of queued and lost commands while no new command is due, ms. */
const TURN_MS = 4;
/** Retry interval for clusters in shared processes, ms. It can be long, as those call `followLeader` on each report. */
const HOSTED_TURN_MS = 100;
/** Spacing of the moments at which hosted clusters with a light load send their commands, in real ms. */
const SLOT_MS = 25;
const FEWEST_SLOTS = 8;
/** A command issued at least this late counts as a stall of the lab, ms. Garbage collection is usually shorter. */
const LATE_COMMAND_MS = 100;
/** How long a user's manual command is retried, ms. */
const PERSONAL_TIMEOUT_MS = 10_000;

export interface WorkloadPort extends ClientPort {
  /** Called once per load if the cluster cannot keep up with its rate and commands are dropped. */
  heldBack(perSecond: number): void;
  /** Called when the lab itself stalls and issues an open-loop command `forMs` later than it was due. */
  stalled?(fromMs: number, forMs: number): void;
  /** Called with each call and result of the load's operations that are recorded for the consistency checks. */
  client(event: ClientEvent): void;
  /** The end of the last suspension or freeze, cluster ms. Commands that were due meanwhile are not sent. */
  resumedMs(): number;
}

/**
 * Generates a cluster's client traffic: a continuous load, and users' manual commands.
 *
 * An open-loop load schedules commands in advance and measures latency from their due time, so leaderless periods and
 * late clients count in full (no coordinated omission). Commands are dropped on overload, to bound the queue, and
 * skipped during a suspension or freeze. In a closed-loop load, each client sends its next command when the previous
 * one is answered.
 */
export class Workload {
  readonly #port: WorkloadPort;
  readonly #clients: Clients;
  readonly #load: KeyedLoad;
  readonly #random: Random;
  readonly #waiting: Job[] = [];
  /** The current leader and when the clients first learned of it, or null if there is no leader. */
  #served: { readonly leader: NodeId; readonly sinceMs: number } | null = null;
  #people = 0;
  #asked: Load = NO_LOAD;
  #loadSinceMs = 0;
  /** When the next command of an open-loop load is due, or Infinity if none is scheduled. */
  #dueMs = Infinity;
  #toldHeldBack = false;
  #isFrozen = false;
  #cancelTurn: (() => void) | null = null;
  /** When the pending timer for issuing and retrying commands is due. */
  #turnMs = 0;

  /** @param random draws arrival times, keys, and whether a command is a read */
  constructor(
    port: WorkloadPort,
    random: Random,
    private readonly isHosted: boolean,
    private readonly clock: ClusterClock,
  ) {
    this.#port = port;
    this.#random = random;
    this.#clients = new Clients(port, clock);
    this.#load = new KeyedLoad((event) => {
      port.client(event);
    }, clock);
  }

  /** When the oldest queued or in-flight command was issued, or null if there is none. */
  get oldestOpenMs(): number | null {
    const oldestMs = Math.min(this.#waiting[0]?.issuedMs ?? Infinity, this.#clients.oldestMs);
    return oldestMs === Infinity ? null : oldestMs;
  }

  /** Replaces the client load. Commands of the previous load that are still in flight run to completion. */
  setLoad(load: Load): void {
    if (isDeepStrictEqual(load, this.#asked)) return;
    this.#asked = load;
    this.#load.ordinary = usesKeys(load) ? bulkLoad(load, this.#random) : changesNothing;
    this.#loadSinceMs = this.clock.nowMs();
    this.#dueMs = this.#loadSinceMs;
    this.#planNext();
    if (this.isHosted && this.#dueMs < Infinity) this.#dueMs = this.#firstHostedMs();
    this.#toldHeldBack = false;
    this.#attend();
  }

  newClient(): string {
    this.#people += 1;
    return `client ${this.#people}`;
  }

  /**
   * Sends a user's command, starting with `node`, and retries until it is applied or refused, for at most 10 s.
   *
   * @param onDetour called for each node that redirected the command or failed to answer
   */
  send(content: Job['content'], node: NodeId, onDetour: (detour: Detour) => void): Promise<JobEnd> {
    return new Promise((resolve) => {
      const ended = (end: JobEnd): void => {
        clearTimeout(timeout);
        resolve(end);
      };
      const job: Job = { content, issuedMs: this.clock.nowMs(), follower: { detour: onDetour, ended } };
      const giveUp = this.#clients.startPersonal(job, node);
      const timeout = setTimeout(giveUp, PERSONAL_TIMEOUT_MS);
      this.#attend();
    });
  }

  /** Sends waiting commands immediately if the leader has changed. */
  followLeader(): void {
    if (this.#cancelTurn !== null && this.#port.leader() !== (this.#served?.leader ?? null)) this.#turn();
  }

  /** @param atMs when the node answered; defaults to now */
  answered(node: NodeId, answers: readonly Answer[], atMs?: number): void {
    this.#clients.answered(node, answers, atMs);
    this.#issueClosed();
    this.#startWaiting();
    this.#attend();
  }

  /** Call when a node has died. Its in-flight commands are resent with the same sequence numbers. */
  nodeGone(node: NodeId): void {
    this.#clients.nodeGone(node);
    this.#attend();
  }

  freeze(): void {
    this.#isFrozen = true;
    this.#cancelTurn?.();
    this.#cancelTurn = null;
  }

  thaw(): void {
    this.#isFrozen = false;
    // Reset the load's start time, so that commands that waited through the freeze are not reported as overload.
    this.#loadSinceMs = this.clock.nowMs();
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

  /**
   * Draws the time of a hosted cluster's first command. A trial ends with a command, so if the commands of all clusters
   * coincided, their nodes would restart together. Small groups do coincide, because waking the lab for a command costs
   * more than sending it.
   */
  #firstHostedMs(): number {
    const intervalMs = this.#dueMs - this.#loadSinceMs;
    const drawnMs = this.#dueMs - this.#random() * intervalMs;
    const slotMs = this.clock.clusterMs(SLOT_MS);
    return intervalMs < FEWEST_SLOTS * slotMs ? drawnMs : slotMs * Math.ceil(drawnMs / slotMs);
  }

  #attend(): void {
    const isIdle = this.#clients.areIdle && this.#waiting.length === 0 && !this.#asked.clients;
    if (this.#isFrozen || (this.#dueMs === Infinity && isIdle)) return;
    const nowMs = this.clock.nowMs();
    const turnMs = isIdle
      ? this.#dueMs
      : Math.min(nowMs + (this.isHosted ? HOSTED_TURN_MS : TURN_MS), this.#dueMs);
    if (this.#cancelTurn !== null) {
      // Once every command is answered, a pending retry would wake the lab for nothing.
      if (isIdle ? this.#turnMs === turnMs : this.#turnMs <= turnMs) return;
      this.#cancelTurn();
    }
    this.#turnMs = turnMs;
    this.#cancelTurn = setFineTimeout(
      () => {
        this.#cancelTurn = null;
        this.#turn();
      },
      Math.ceil(this.clock.realMs(turnMs - nowMs)),
    );
  }

  #turn(): void {
    this.#dueMs = Math.max(this.#dueMs, this.#port.resumedMs());
    const nowMs = this.clock.nowMs();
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

  #issueClosed(): void {
    const free = (this.#asked.clients ?? 0) - this.#clients.busy - this.#waiting.length;
    if (free <= 0) return;
    const nowMs = this.clock.nowMs();
    for (let client = 0; client < free; client += 1) this.#waiting.push(this.#load.next(nowMs));
  }

  #dropOverdue(nowMs: number): void {
    const overdueMs = nowMs - MAX_WAIT_MS;
    if (this.#served === null || this.#served.sinceMs > overdueMs) return;
    const kept = this.#waiting.findIndex((job) => job.issuedMs > overdueMs);
    const dropped = this.#waiting.splice(0, kept < 0 ? this.#waiting.length : kept);
    // Report overload only if a dropped command belongs to the current load.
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
