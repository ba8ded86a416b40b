import type { NodeSnapshot, ProcessState } from '../../shared/cluster/clusterSnapshot';
import type { Answer, LogAnswer, NodeStatus, Telemetry, ToLab } from '../../shared/cluster/control/toLab';
import type { NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import type { LogReport } from '../../shared/cluster/logReport';
import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { Spawner } from '../spawn/spawner';
import { NodeProcess } from './nodeProcess';
import type { Dropped, DropPlan } from '../../shared/cluster/control/hosted';

/** What a node found on its disk when it started. */
export type Recovered = Extract<ToLab, { type: 'listening' }>['recovered'];

/** Receives what nodes report. */
export interface NodeListener {
  telemetry(node: NodeHandle, message: Telemetry): void;
  /** What the node has written to its log, and applied. */
  logged(report: LogReport): void;
  answered(node: NodeHandle, answers: readonly Answer[], atMs?: number): void;
  /** The node's answer to `readLog`. */
  logRead(answer: LogAnswer): void;
  /** The node's process ended by itself. */
  died(node: NodeHandle, why: string): void;
}

const INITIAL_STATUS: NodeStatus = {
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

/** One node of a cluster, through all its processes: starting → running ⇄ paused, and crashed from each of them. */
export class NodeHandle {
  readonly id: NodeId;
  /** The time of the node's latest report, monotonic ms. */
  reportedMs = -Infinity;
  readonly #spawner: Spawner;
  readonly #listener: NodeListener;
  #current: NodeProcess | null = null;
  #prepared: NodeProcess | null = null;
  /** The last process that has started to listen. Only its end is reported. */
  #listening: NodeProcess | null = null;
  #process: ProcessState = 'starting';
  #isRemoved = false;
  #port: number | null = null;
  #status = INITIAL_STATUS;
  #rssBytes: number | null = null;
  /** How often the node has been started. */
  #starts = 0;
  #resumedMs = -Infinity;

  constructor(id: NodeId, spawner: Spawner, listener: NodeListener) {
    this.id = id;
    this.#spawner = spawner;
    this.#listener = listener;
  }

  get process(): ProcessState {
    return this.#process;
  }

  /** Is it no part of the cluster any more? It has no process then. */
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

  /** When the node last resumed from a pause, monotonic ms; −Infinity when it never did. */
  get resumedMs(): number {
    return this.#resumedMs;
  }

  /** Does the node run, and believe that it leads? */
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
   * Forks a process in advance, so that the next `listen` need not wait for one. Resolves when it is ready, or has
   * ended; null when there is one already.
   */
  prepare(): Promise<void> | null {
    if (this.#prepared !== null && !this.#prepared.hasExited) return null;
    this.#prepared = this.#fork();
    return this.#prepared.ready;
  }

  /**
   * Starts the node. Resolves once it has its port. The node takes part after `join`.
   * @throws LabError `node-failed`
   */
  async listen(config: () => NodeConfig): Promise<Recovered> {
    this.#process = 'starting';
    this.#isRemoved = false;
    this.#starts += 1;
    const start = this.#starts;
    // Port and log are free only when the previous process has ended.
    await this.#current?.exited;
    // The node was crashed meanwhile, and perhaps started again: two processes must not share one port and one log.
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

  /** Sends the node everyone's port. It takes part from now on. */
  join(ports: readonly (readonly [NodeId, number])[]): void {
    this.send({ type: 'peers', ports: ports.map(([id, port]) => [id, port]) });
    if (this.#process === 'starting') this.#process = 'running';
  }

  /** Messages to a crashed node are lost. A paused one receives them when it resumes. */
  send(message: ToNode): void {
    this.#current?.send(message);
  }

  /** SIGKILL. The signal is sent before this returns; the promise resolves when the process has ended. */
  async kill(): Promise<void> {
    this.#crashed();
    await this.#current?.kill();
  }

  /** As `NodeProcess.drop`. The node counts as crashed once this resolves. */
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
    this.#resumedMs = monotonicMs();
    this.send({ type: 'resume' });
    this.#process = 'running';
  }

  /** The node is no part of its cluster any more. Resolves when its process has ended. */
  async remove(): Promise<void> {
    this.#isRemoved = true;
    await this.stop();
  }

  /** Ends the node's process and the one forked in advance. */
  async stop(): Promise<void> {
    await Promise.all([this.kill(), this.#prepared?.kill()]);
  }

  #fork(): NodeProcess {
    return new NodeProcess(
      this.#spawner.fork(`raft-lab node ${nodeLetter(this.id)}`, this.id),
      `Node ${nodeLetter(this.id)}`,
    );
  }

  /** A killed process's last report may arrive after its death. Its facts count, its state does not. */
  #telemetry(life: NodeProcess, message: Telemetry): void {
    if (life === this.#current && this.#process !== 'crashed') {
      this.reportedMs = message.atMs;
      if (message.status) this.#status = message.status;
      this.#rssBytes = message.counters?.rssBytes ?? null;
    }
    // The next process tells all that is in the log: what an earlier one says after that is old.
    if (message.log !== undefined && life === this.#current)
      this.#listener.logged({ node: this.id, started: false, ...message.log });
    this.#listener.telemetry(this, message);
  }

  #exited(life: NodeProcess, why: string | null): void {
    // After `kill` the node is crashed already, and its next process may be starting.
    if (why === null || life !== this.#current || this.#process === 'crashed') return;
    this.#crashed();
    if (life === this.#listening) this.#listener.died(this, why);
  }

  #crashedMeanwhile(): boolean {
    return this.#process === 'crashed';
  }

  /** Only what is on its disk survives a crash. */
  #crashed(): void {
    const { currentTerm, votedFor, commitIndex, lastLogIndex } = this.#status;
    this.#process = 'crashed';
    this.#status = { ...INITIAL_STATUS, currentTerm, votedFor, commitIndex, lastLogIndex };
  }
}
