import type { Detour } from '../../shared/cluster/clientCommand';
import type { Answer, Outcome } from '../../shared/cluster/control/toLab';
import type { ClientRequest } from '../../shared/cluster/control/toNode';
import type { NodeId } from '../../shared/basics/ids';
import type { ClusterClock } from '../basics/clusterClock';
import { MAX_CLIENTS } from '../../shared/cluster/load';
import type { Acknowledgement } from './clusterEvents';
import { encodeCommand, type ClientStamp, type Command } from '../../node/kv/command';

/** After this long without an answer, a client resends its command if another node is now the leader, ms. */
const NEW_LEADER_TIMEOUT_MS = 100;

export interface ClientPort {
  leader(): NodeId | null;
  /** Sends requests to a node. Returns false if the node is not running, in which case none will be answered. */
  request(node: NodeId, requests: readonly ClientRequest[]): boolean;
  acknowledged(acknowledged: Acknowledgement): void;
}

type Unnumbered<C> = C extends Command ? Omit<C, keyof ClientStamp> : never;

export interface Job {
  readonly content: Unnumbered<Command>;
  /** When the command was issued. Its latency counts from here, including any wait for a free client or a leader. */
  readonly issuedMs: number;
  /** True for a read issued only for the consistency checks. See `Acknowledgement.forChecks`. */
  readonly forChecks?: boolean;
  readonly follower?: JobFollower;
}

export interface JobFollower {
  /** Called when the command is first sent. */
  started?(): void;
  detour(detour: Detour): void;
  ended(end: JobEnd): void;
}

/** The outcome of a command. `refused`: no node has it in its log. `unknown`: a node may have it. */
export type JobEnd =
  | ({ readonly type: 'applied'; readonly node: NodeId } & Omit<Extract<Outcome, { ok: true }>, 'ok'>)
  | { readonly type: 'refused' | 'unknown'; readonly because: 'tooLarge' | 'timeout' | 'stopped' };

interface BusyClient {
  readonly job: Job;
  readonly clientId: number;
  readonly request: ClientRequest;
  /** The node to which the command was last sent, or null while the command waits to be resent. */
  node: NodeId | null;
  sentMs: number;
  /** True once a node has failed to complete the command without refusing it, so it may have been appended. */
  mayBeInLog: boolean;
}

/**
 * Clients of the key–value store. They send commands to the leader, follow redirects, and retry possibly lost commands
 * with the same sequence number. Commands pending at the current leader are not resent.
 */
export class Clients {
  readonly #port: ClientPort;
  /** Clients with a command in flight, by request ID. */
  readonly #busy = new Map<number, BusyClient>();
  /** IDs of the idle clients that generate load. Each client has at most one command in flight (§8). */
  readonly #free: number[] = [];
  /**
   * IDs of the idle clients for users' manual commands. This pool grows on demand, so users never wait for the load.
   */
  readonly #freePersonal: number[] = [];
  #personal = 0;
  /** The last sequence number used, by client ID. */
  readonly #sequences: number[] = [];
  #lastRequestId = 0;

  constructor(
    port: ClientPort,
    private readonly clock: ClusterClock,
  ) {
    this.#port = port;
    for (let client = MAX_CLIENTS - 1; client >= 0; client -= 1) this.#free.push(client);
  }

  get free(): number {
    return this.#free.length;
  }

  /** Number of load-generating clients with a command in flight. */
  get busy(): number {
    return MAX_CLIENTS - this.#free.length;
  }

  get areIdle(): boolean {
    return this.#busy.size === 0;
  }

  /** When the oldest command in flight was issued, or Infinity if there is none. */
  get oldestMs(): number {
    let oldestMs = Infinity;
    for (const { job } of this.#busy.values()) oldestMs = Math.min(oldestMs, job.issuedMs);
    return oldestMs;
  }

  /** Sends the jobs to the leader in one batch. The caller must ensure that there is a free client for each. */
  start(jobs: readonly Job[], leader: NodeId): void {
    const clients: BusyClient[] = [];
    for (const job of jobs) {
      const clientId = this.#free.pop();
      if (clientId !== undefined) clients.push(this.#open(job, clientId));
    }
    this.#send(clients, leader);
  }

  /**
   * Sends a user's manual command to a node and retries it until it ends. Returns a function that abandons the command
   * as timed out.
   */
  startPersonal(job: Job, node: NodeId): () => void {
    const client = this.#open(job, this.#freePersonal.pop() ?? MAX_CLIENTS + (this.#personal += 1));
    this.#send([client], node);
    return () => {
      this.#giveUp(client, 'timeout');
    };
  }

  answered(node: NodeId, answers: readonly Answer[], nowMs = this.clock.nowMs()): void {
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
        else {
          client.node = null;
          const namesLeader = outcome.reason === 'notLeader' && outcome.leader !== null;
          client.job.follower?.detour({ node, why: namesLeader ? 'redirected' : 'declined' });
        }
        redirected.push(client);
        newLeader = outcome.leader;
      }
    }
    if (newLeader !== null && newLeader !== node) this.#send(redirected, newLeader);
  }

  /** Marks the commands in flight to a node that has died as lost, so that they are resent. */
  nodeGone(node: NodeId): void {
    for (const client of this.#busy.values()) {
      if (client.node === node) lose(client, node);
    }
  }

  /** Resends to the leader each command that is lost, refused, or unanswered by another node for too long. */
  sendAgain(leader: NodeId): void {
    const nowMs = this.clock.nowMs();
    const lost: BusyClient[] = [];
    for (const client of this.#busy.values()) {
      const { node, sentMs } = client;
      if (node !== null && (node === leader || nowMs - sentMs <= NEW_LEADER_TIMEOUT_MS)) continue;
      if (node !== null) lose(client, node);
      lost.push(client);
    }
    this.#send(lost, leader);
  }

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
    // The spread comes last, because V8 is slow to add fields to a copied object.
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
    const sentMs = this.clock.nowMs();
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

/** Marks a command as lost after its node failed to complete it. The command may still be in the log. */
function lose(client: BusyClient, node: NodeId): void {
  client.node = null;
  client.mayBeInLog = true;
  client.job.follower?.detour({ node, why: 'gone' });
}
