import {
  toLabSchema,
  type Answer,
  type LogAnswer,
  type Telemetry,
  type ToLab,
} from '../../shared/cluster/control/toLab';
import { unpackAnswers } from '../../node/clientMessages';
import { setTimerResolution } from '../../node/timerResolution';
import type { NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import { LabError } from '../../shared/basics/errors';
import type { ForkedProcess } from '../spawn/spawner';
import { asClause } from '../../shared/basics/format';
import type { Dropped, DropPlan } from '../../shared/cluster/control/hosted';

type Listening = Extract<ToLab, { type: 'listening' }>;

export interface NodeProcessListener {
  telemetry(message: Telemetry): void;
  answered(answers: readonly Answer[], atMs?: number): void;
  logRead(answer: LogAnswer): void;
  /** Called when the process exits. `why` is a readable reason, or null if the lab killed the process. */
  exited(why: string | null): void;
}

/** One process of a node, from its fork to its exit. A restarted node gets a new one. */
export class NodeProcess {
  readonly #process: ForkedProcess;
  readonly #name: string;
  #listener: NodeProcessListener | null = null;
  #started = false;
  #hasExited = false;
  #killed = false;
  #exitReason: string | null = null;
  #onReady: () => void = nothing;
  #onListening: ((message: Listening) => void) | null = null;
  readonly #onExit: (() => void)[] = [];

  readonly exited: Promise<void>;
  /** Resolves when the process is ready to receive its configuration, or has exited. */
  readonly ready: Promise<void>;

  /** @param name the name used in error messages, e.g. "Node A" */
  constructor(process: ForkedProcess, name: string) {
    this.#process = process;
    this.#name = name;
    this.exited = new Promise((resolve) => this.#onExit.push(resolve));
    this.ready = new Promise((resolve) => {
      this.#onReady = resolve;
      this.#onExit.push(resolve);
    });
    process.onMessage((message) => {
      if (isFromHost(process, message)) this.#handle(message);
      else this.#receive(message);
    });
    process.onExit((code, signal) => {
      this.#exit(code, signal);
    });
  }

  get pid(): number {
    return this.#process.pid;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /**
   * Sends the node its configuration once the process is ready, and resolves when the node has bound its port.
   * @param config called just before sending, so that the configuration is current
   * @throws LabError `node-failed` if the process exits first, with the node's own message if there is one
   */
  async start(config: () => NodeConfig, listener: NodeProcessListener): Promise<Listening> {
    this.#listener = listener;
    await this.ready;
    this.#started = true;
    this.send({ type: 'start', config: config() });
    return await this.#unlessExited<Listening>((resolve) => (this.#onListening = resolve));
  }

  /** Sends a control message. Messages before `start` are dropped, as the configuration already reflects them. */
  send(message: ToNode): void {
    if (this.#started && !this.#hasExited) this.#process.send(message);
  }

  /** Kills the process with SIGKILL. Resolves when it has exited. */
  async kill(): Promise<void> {
    if (!this.#hasExited) {
      this.#killed = true;
      this.#process.kill('SIGKILL');
    }
    await this.exited;
  }

  /**
   * Has the shared host process crash this node. Resolves to the crash's times, or null if the node ended otherwise.
   * @throws Error if the node has its own process
   */
  async drop(plan: DropPlan): Promise<Dropped | null> {
    if (this.#process.drop === undefined) throw new Error('only a hosted node can be dropped');
    this.#killed = true;
    return await this.#process.drop(plan);
  }

  #receive(raw: unknown): void {
    const parsed = toLabSchema.safeParse(raw);
    if (!parsed.success) {
      const issue = parsed.error.issues[0];
      this.#misunderstood(issue === undefined ? '' : ` (${issue.path.join('.')}: ${issue.message})`);
      return;
    }
    this.#handle(parsed.data);
  }

  #handle(message: ToLab): void {
    switch (message.type) {
      case 'ready':
        // Adopt the node's measurement of timer resolution: unlike the lab, a new node has no I/O that ends its waits
        // early.
        if (message.timers !== undefined) setTimerResolution(message.timers);
        this.#onReady();
        return;
      case 'listening':
        this.#onListening?.(message);
        return;
      case 'telemetry':
        this.#listener?.telemetry(message);
        return;
      case 'answers': {
        const answers = unpackAnswers(message.answers);
        if (answers === null) this.#misunderstood(' (answers)');
        else this.#listener?.answered(answers, message.atMs);
        return;
      }
      case 'log':
        this.#listener?.logRead(message);
        return;
      case 'failed':
        this.#exitReason = message.message;
        return;
    }
  }

  #misunderstood(where: string): void {
    this.#exitReason = `it sent an unrecognised message${where}`;
    this.#process.kill('SIGKILL');
  }

  #exit(code: number | null, signal: string | null): void {
    this.#hasExited = true;
    this.#exitReason ??= signal === null ? exitInWords(code) : `it was terminated by ${signal}`;
    this.#listener?.exited(this.#killed ? null : this.#exitReason);
    for (const listener of this.#onExit.splice(0)) listener();
  }

  /** Waits for a value from `subscribe`. @throws LabError `node-failed` if the process exits first */
  #unlessExited<T = void>(subscribe: (resolve: (value: T) => void) => void): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      let isSettled = false;
      const fail = (): void => {
        if (isSettled) return;
        reject(
          new LabError(
            'node-failed',
            `${this.#name} did not start: ${asClause(this.#exitReason ?? 'it was killed')}.`,
          ),
        );
      };
      if (this.#hasExited) {
        fail();
        return;
      }
      this.#onExit.push(fail);
      subscribe((value) => {
        isSettled = true;
        resolve(value);
      });
    });
  }
}

/** True for a node in a shared host process, whose messages skip schema validation; see control/hosted.ts. */
function isFromHost(process: ForkedProcess, _message: unknown): _message is ToLab {
  return process.drop !== undefined;
}

function exitInWords(code: number | null): string {
  return code === null ? 'its process could not be started' : `its process exited with code ${code}`;
}

function nothing(): void {
  return;
}
