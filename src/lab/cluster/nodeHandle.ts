import type { NodeSnapshot, ProcessState } from '../../shared/cluster/clusterSnapshot';
import type { Answer, LogAnswer, NodeStatus, Telemetry, ToLab } from '../../shared/cluster/control/toLab';
import type { NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import type { LogReport } from '../../shared/cluster/logReport';
import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { ClusterClock } from '../basics/clusterClock';
import type { Spawner } from '../spawn/spawner';
import { NodeProcess } from './nodeProcess';
import type { Dropped, DropPlan } from '../../shared/cluster/control/hosted';

/** A summary of the state that a node recovered from disk at start-up. */
export type Recovered = Extract<ToLab, { type: 'listening' }>['recovered'];

export interface NodeListener {
  telemetry(node: NodeHandle, message: Telemetry): void;
  /** Called with the entries that a node has written and applied. */
  logged(report: LogReport): void;
  answered(node: NodeHandle, answers: readonly Answer[], atMs?: number): void;
  logRead(answer: LogAnswer): void;
  /** Called when a node's process exits without being killed by the lab. */
  died(node: NodeHandle, why: string): void;
}

export const INITIAL_STATUS: NodeStatus = {
  role: 'follower',
  currentTerm: 0,
  votedFor: null,
  leader: null,
  commitIndex: 0,
  lastLogIndex: 0,
  electionFromMs: null,
  electionDeadlineMs: null,
  votesGranted: [],
  lostElection: false,
};

/** The lab's handle to one node, across restarts. States: starting → running ⇄ paused; any of them → crashed. */
export class NodeHandle {
  readonly id: NodeId;
  /** The time of the node's latest report, cluster ms. */
  reportedMs = -Infinity;
  readonly #spawner: Spawner;
  readonly #listener: NodeListener;
  #current: NodeProcess | null = null;
  #prepared: NodeProcess | null = null;
  /** The last process that finished starting. Only this process's exit is reported as the node's death. */
  #listening: NodeProcess | null = null;
  #process: ProcessState = 'starting';
  #isRemoved = false;
  #port: number | null = null;
  #status = INITIAL_STATUS;
  #rssBytes: number | null = null;
  #starts = 0;
  #resumedMs = -Infinity;

  constructor(
    id: NodeId,
    spawner: Spawner,
    listener: NodeListener,
    private readonly clock: ClusterClock,
  ) {
    this.id = id;
    this.#spawner = spawner;
    this.#listener = listener;
  }

  get process(): ProcessState {
    return this.#process;
  }

  get isRemoved(): boolean {
    return this.#isRemoved;
  }

  get pid(): number | null {
    return this.#current === null || this.#current.hasExited || this.#current.pid === 0
      ? null
      : this.#current.pid;
  }

  get port(): number | null {
    return this.#port;
  }

  get status(): NodeStatus {
    return this.#status;
  }

  get starts(): number {
    return this.#starts;
  }

  /** When the node last resumed from a pause, cluster ms; −Infinity if it never did. */
  get resumedMs(): number {
    return this.#resumedMs;
  }

  /** True if the node is running and last reported itself as leader. */
  get leads(): boolean {
    return this.#process === 'running' && this.#status.role === 'leader';
  }

  /** @param own the node's own settings, where they differ from the cluster's */
  snapshot(own: Pick<NodeSnapshot, 'ownRange' | 'ownPersist' | 'isLearner'>): NodeSnapshot {
    return {
      ...this.#status,
      id: this.id,
      pid: this.pid,
      port: this.#port,
      process: this.#process,
      ...own,
      rssBytes: this.pid === null ? null : this.#rssBytes,
    };
  }

  /**
   * Forks a process in advance, so that the next `listen` need not wait for one. The promise resolves when the process
   * is ready or has exited. Returns null if a process is already prepared.
   */
  prepare(): Promise<void> | null {
    if (this.#prepared !== null && !this.#prepared.hasExited) return null;
    this.#prepared = this.#fork();
    return this.#prepared.ready;
  }

  /**
   * Starts the node and resolves once it has bound its port. The node runs Raft once it has its peers' ports (`join`).
   * @throws LabError `node-failed`
   */
  async listen(config: () => NodeConfig): Promise<Recovered> {
    this.#process = 'starting';
    this.#isRemoved = false;
    this.#starts += 1;
    const start = this.#starts;
    // The node's port and log file are free only once the previous process has exited.
    await this.#current?.exited;
    // Abort if the node was crashed or restarted during the wait: two processes must not share a port and a log.
    if (this.#crashedMeanwhile() || start !== this.#starts) {
      throw new LabError('node-failed', `Node ${nodeLetter(this.id)} was killed before it had started.`);
    }
    const life = this.#prepared === null || this.#prepared.hasExited ? this.#fork() : this.#prepared;
    this.#prepared = null;
    this.#current = life;
    const { port, recovered, log } = await life.start(config, {
      telemetry: (message) => {
        this.#telemetry(life, message);
      },
      answered: (answers, atMs) => {
        this.#listener.answered(this, answers, atMs);
      },
      logRead: (answer) => {
        if (life === this.#current) this.#listener.logRead(answer);
      },
      exited: (why) => {
        this.#exited(life, why);
      },
    });
    this.#listening = life;
    this.#port = port;
    this.#status = {
      ...INITIAL_STATUS,
      currentTerm: recovered.currentTerm,
      lastLogIndex: recovered.lastLogIndex,
    };
    if (log !== undefined) this.#listener.logged({ node: this.id, started: true, ...log });
    return recovered;
  }

  /** Sends the node its peers' ports, after which it starts running Raft. */
  join(ports: readonly (readonly [NodeId, number])[]): void {
    this.send({ type: 'peers', ports: ports.map(([id, port]) => [id, port]) });
    if (this.#process === 'starting') this.#process = 'running';
  }

  /** Sends a control message. A crashed node never receives it; a paused node handles it on resuming. */
  send(message: ToNode): void {
    this.#current?.send(message);
  }

  /** Sends SIGKILL to the node synchronously. Resolves when the process has exited. */
  async kill(): Promise<void> {
    this.#crashed();
    await this.#current?.kill();
  }

  /** Has the host process crash this node according to `plan`. The node counts as crashed once this resolves. */
  async drop(plan: DropPlan): Promise<Dropped | null> {
    const life = this.#current;
    const dropped = (await life?.drop(plan)) ?? null;
    if (life === this.#current && this.#process !== 'starting') this.#crashed();
    return dropped;
  }

  pause(): void {
    this.send({ type: 'pause' });
    this.#process = 'paused';
  }

  resume(): void {
    this.#resumedMs = this.clock.nowMs();
    this.send({ type: 'resume' });
    this.#process = 'running';
  }

  /** Marks the node as removed from its cluster and stops it. Resolves when its process has exited. */
  async remove(): Promise<void> {
    this.#isRemoved = true;
    await this.stop();
  }

  /** Kills the node's process and any process forked in advance. */
  async stop(): Promise<void> {
    await Promise.all([this.kill(), this.#prepared?.kill()]);
  }

  #fork(): NodeProcess {
    return new NodeProcess(
      this.#spawner.fork(`raft-lab node ${nodeLetter(this.id)}`, this.id),
      `Node ${nodeLetter(this.id)}`,
    );
  }

  /** Handles a report. If the process has since been killed, its events are forwarded but its status is ignored. */
  #telemetry(life: NodeProcess, message: Telemetry): void {
    if (life === this.#current && this.#process !== 'crashed') {
      this.reportedMs = message.atMs;
      if (message.status) this.#status = message.status;
      this.#rssBytes = message.counters?.rssBytes ?? null;
    }
    // Ignore a previous process's log reports once its successor has reported the whole log, but not earlier: the safety
    // checker needs the writes that belong to the facts.
    if (message.log !== undefined && life === this.#listening)
      this.#listener.logged({ node: this.id, started: false, ...message.log });
    this.#listener.telemetry(this, message);
  }

  #exited(life: NodeProcess, why: string | null): void {
    // Ignore an exit caused by `kill`: the node is already marked as crashed, and its next process may be starting.
    if (why === null || life !== this.#current || this.#process === 'crashed') return;
    this.#crashed();
    if (life === this.#listening) this.#listener.died(this, why);
  }

  #crashedMeanwhile(): boolean {
    return this.#process === 'crashed';
  }

  /** Marks the node as crashed and resets its status, except for the term, vote, commit index and last log index. */
  #crashed(): void {
    const { currentTerm, votedFor, commitIndex, lastLogIndex } = this.#status;
    this.#process = 'crashed';
    this.#status = { ...INITIAL_STATUS, currentTerm, votedFor, commitIndex, lastLogIndex };
  }
}
