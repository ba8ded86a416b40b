import type { Detour } from '../../shared/cluster/clientCommand';
import type { Answer, Outcome } from '../../shared/cluster/control/toLab';
import type { ClientRequest } from '../../shared/cluster/control/toNode';
import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { MAX_CLIENTS } from '../../shared/cluster/load';
import type { Acknowledgement } from './clusterEvents';
import { encodeCommand, type ClientStamp, type Command } from '../../node/kv/command';

/** After this long without an answer, ms, a client sends its command to the new leader, if there is one. */
const NEW_LEADER_TIMEOUT_MS = 100;

/** What clients need of their cluster. */
export interface ClientPort {
  leader(): NodeId | null;
  /** False when the node does not run: then none of these will be answered. */
  request(node: NodeId, requests: readonly ClientRequest[]): boolean;
  acknowledged(acknowledged: Acknowledgement): void;
}

type Unnumbered<C> = C extends Command ? Omit<C, keyof ClientStamp> : never;

/** What a client is to have done. */
export interface Job {
  readonly content: Unnumbered<Command>;
  /** Its latency counts from here, however long it waits for a client or a leader. */
  readonly issuedMs: number;
  /** See `Acknowledgement`. */
  readonly forChecks?: boolean;
  readonly follower?: JobFollower;
}

/** Who wants to know what becomes of a command. */
export interface JobFollower {
  /** It is sent for the first time. */
  started?(): void;
  detour(detour: Detour): void;
  ended(end: JobEnd): void;
}

/** How a command ended. `refused`: no node has it in its log. `unknown`: one may have. */
export type JobEnd =
  | ({ readonly type: 'applied'; readonly node: NodeId } & Omit<Extract<Outcome, { ok: true }>, 'ok'>)
  | { readonly type: 'refused' | 'unknown'; readonly because: 'tooLarge' | 'timeout' | 'stopped' };

/** A client with its command under way. */
interface BusyClient {
  readonly job: Job;
  readonly clientId: number;
  readonly request: ClientRequest;
  /** Who has the command now; null while it waits to be sent again. */
  node: NodeId | null;
  sentMs: number;
  /** A node has had it and did not refuse it. */
  mayBeInLog: boolean;
}

/**
 * Clients of the key–value store. They write through the leader, follow redirects, and send again under the same number
 * what may be lost. A live leader answers every command, so each is sent to it once.
 */
export class Clients {
  readonly #port: ClientPort;
  /** By the number of the request. */
  readonly #busy = new Map<number, BusyClient>();
  /** The load's, free ones. Each has one command under way at a time (§8). */
  readonly #free: number[] = [];
  /** Clients of people, free ones. They never wait for the load's, and there are as many as people need. */
  readonly #freePersonal: number[] = [];
  #personal = 0;
  /** The last that each client used. */
  readonly #sequences: number[] = [];
  #lastRequestId = 0;

  constructor(port: ClientPort) {
    this.#port = port;
    for (let client = MAX_CLIENTS - 1; client >= 0; client -= 1) this.#free.push(client);
  }

  get free(): number {
    return this.#free.length;
  }

  /** How many of the load's are at work. */
  get busy(): number {
    return MAX_CLIENTS - this.#free.length;
  }

  get areIdle(): boolean {
    return this.#busy.size === 0;
  }

  /** When the oldest command under way was issued; Infinity when there is none. */
  get oldestMs(): number {
    let oldestMs = Infinity;
    for (const { job } of this.#busy.values()) oldestMs = Math.min(oldestMs, job.issuedMs);
    return oldestMs;
  }

  /** Sends these to the leader together. There must be as many free clients. */
  start(jobs: readonly Job[], leader: NodeId): void {
    const clients: BusyClient[] = [];
    for (const job of jobs) {
      const clientId = this.#free.pop();
      if (clientId !== undefined) clients.push(this.#open(job, clientId));
    }
    this.#send(clients, leader);
  }

  /**
   * Sends a person's command to a node. It is followed until it is applied, or until the returned function gives it up:
   * then it is sent no more.
   */
  startPersonal(job: Job, node: NodeId): () => void {
    const client = this.#open(job, this.#freePersonal.pop() ?? MAX_CLIENTS + (this.#personal += 1));
    this.#send([client], node);
    return () => {
      this.#giveUp(client, 'timeout');
    };
  }

  answered(node: NodeId, answers: readonly Answer[], nowMs = monotonicMs()): void {
    const redirected: BusyClient[] = [];
    let newLeader: NodeId | null = null;
    for (const { requestId, outcome } of answers) {
      const client = this.#busy.get(requestId);
      if (client === undefined) continue;
      if (outcome.ok) {
        const { index, term, result } = outcome;
        this.#end(client, { type: 'applied', node, index, term, result });
        const { issuedMs, forChecks = false } = client.job;
        this.#port.acknowledged({ atMs: nowMs, latencyMs: nowMs - issuedMs, forChecks });
      } else if (outcome.reason === 'tooLarge' || outcome.reason === 'badCommand') {
        this.#end(client, { type: 'refused', because: 'tooLarge' });
      } else if (client.node === node) {
        if (outcome.reason === 'lost') lose(client, node);
        else client.node = null;
        if (outcome.reason === 'notLeader') client.job.follower?.detour({ node, why: 'redirected' });
        redirected.push(client);
        newLeader = outcome.leader;
      }
    }
    if (newLeader !== null && newLeader !== node) this.#send(redirected, newLeader);
  }

  /** A node is gone, and with it what it had under way. */
  nodeGone(node: NodeId): void {
    for (const client of this.#busy.values()) {
      if (client.node === node) lose(client, node);
    }
  }

  /** Sends to the leader the commands that no node has, or only a former leader. */
  sendAgain(leader: NodeId): void {
    const nowMs = monotonicMs();
    const lost: BusyClient[] = [];
    for (const client of this.#busy.values()) {
      const { node, sentMs } = client;
      if (node !== null && (node === leader || nowMs - sentMs <= NEW_LEADER_TIMEOUT_MS)) continue;
      if (node !== null) lose(client, node);
      lost.push(client);
    }
    this.#send(lost, leader);
  }

  /** Ends all that is under way. */
  stop(): void {
    for (const client of [...this.#busy.values()]) this.#giveUp(client, 'stopped');
  }

  #giveUp(client: BusyClient, because: 'timeout' | 'stopped'): void {
    if (!this.#busy.has(client.request.requestId)) return;
    const mayBeInLog = client.mayBeInLog || client.node !== null;
    this.#end(client, { type: mayBeInLog ? 'unknown' : 'refused', because });
  }

  #open(job: Job, clientId: number): BusyClient {
    const sequence = (this.#sequences[clientId] ?? 0) + 1;
    this.#sequences[clientId] = sequence;
    // In this order: V8 is slow to add fields to a copy.
    const command: Command = { clientId, sequence, ...job.content };
    this.#lastRequestId += 1;
    const request = { requestId: this.#lastRequestId, command: encodeCommand(command) };
    const client = { job, clientId, request, node: null, sentMs: 0, mayBeInLog: false };
    this.#busy.set(request.requestId, client);
    job.follower?.started?.();
    return client;
  }

  #send(clients: readonly BusyClient[], node: NodeId): void {
    if (clients.length === 0) return;
    const sentMs = monotonicMs();
    const isSent = this.#port.request(
      node,
      clients.map(({ request }) => request),
    );
    for (const client of clients) {
      client.sentMs = sentMs;
      client.node = isSent ? node : null;
      if (!isSent) client.job.follower?.detour({ node, why: 'gone' });
    }
  }

  #end({ request, clientId, job }: BusyClient, end: JobEnd): void {
    this.#busy.delete(request.requestId);
    (clientId < MAX_CLIENTS ? this.#free : this.#freePersonal).push(clientId);
    job.follower?.ended(end);
  }
}

/** The node had the command, and is gone before it answered. */
function lose(client: BusyClient, node: NodeId): void {
  client.node = null;
  client.mayBeInLog = true;
  client.job.follower?.detour({ node, why: 'gone' });
}
