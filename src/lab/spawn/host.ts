import {
  areReports,
  STALLED_FROM_MS,
  type Dropped,
  type Hosting,
  type ToHost,
} from '../../shared/cluster/control/hosted';
import { toLabSchema, type ToLab } from '../../shared/cluster/control/toLab';
import type { ForkedProcess, HostProcess } from './spawner';

const CHECK_MS = 250;
/** Time without a message after which a host process is killed, by state, ms. Startup is slow on a busy machine. */
const PATIENCE_MS = { running: 5000, starting: 30_000, stopping: 1000 };

export interface HostListener {
  /** Aborted when the run is being stopped, which shortens the wait for an unresponsive host process. */
  readonly signal: AbortSignal;
  stalled(forMs: number): void;
  /** Called after the listeners of a batch of reports, with the machine's time at which the host sent the batch. */
  handled(sentMs: number): void;
  /** Called when the host process exits, before the exit listeners of its nodes. */
  exited(wasUnresponsive: boolean): void;
}

/** Last node instance number. Never reused, as a reused host may still have an old instance's crash scheduled. */
let lastInstance = 0;

interface Instance {
  onMessage: (message: unknown) => void;
  onExit: (code: number | null, signal: string | null) => void;
  /** Called when the node instance ends, with the crash times after a planned drop and null otherwise. */
  onDropped: (dropped: Dropped | null) => void;
}

/** Controls one host process, which runs many node instances. */
export class Host {
  readonly #process: HostProcess;
  readonly #instances = new Map<number, Instance>();
  readonly #exited: Promise<void>;
  /** The host process's `ready` message, replayed to each node instance. Null until it arrives. */
  #ready: ToLab | null = null;
  #outbox: ToHost[] = [];
  readonly #watchdog: NodeJS.Timeout;
  /** Time since the host's last message, counted in watchdog ticks so that a suspension of this process is excluded. */
  #silentMs = 0;
  #isUnresponsive = false;

  constructor(
    process: HostProcess,
    hosting: Hosting,
    private readonly listener: HostListener,
  ) {
    this.#post({ type: 'hosting', hosting });
    this.#process = process;
    this.#watchdog = setInterval(this.#check, CHECK_MS).unref();
    process.onMessage((message) => {
      this.#receive(message);
    });
    this.#exited = new Promise((resolve) => {
      process.onExit((code, signal) => {
        clearInterval(this.#watchdog);
        listener.exited(this.#isUnresponsive);
        for (const id of [...this.#instances.keys()]) this.#ended(id, null, code, signal);
        resolve();
      });
    });
  }

  add(): ForkedProcess {
    const id = (lastInstance += 1);
    const instance: Instance = { onMessage: nothing, onExit: nothing, onDropped: nothing };
    this.#instances.set(id, instance);
    const process = this.#process;
    return {
      get pid() {
        return process.pid;
      },
      send: (message) => {
        this.#post({ type: 'node', instance: id, message });
      },
      onMessage: (listener) => {
        instance.onMessage = listener;
        if (this.#ready !== null) listener(this.#ready);
      },
      onExit: (listener) => {
        instance.onExit = listener;
      },
      kill: () => {
        this.#post({ type: 'drop', instance: id });
      },
      drop: (plan) => {
        if (!this.#instances.has(id)) return Promise.resolve(null);
        this.#post({ type: 'drop', instance: id, plan });
        return new Promise((resolve) => {
          instance.onDropped = resolve;
        });
      },
    };
  }

  async close(): Promise<void> {
    clearInterval(this.#watchdog);
    if (this.#process.release && this.#instances.size === 0) {
      this.#process.release();
      return;
    }
    this.#process.kill('SIGKILL');
    await this.#exited;
  }

  readonly #check = (): void => {
    this.#silentMs = this.#instances.size === 0 ? 0 : this.#silentMs + CHECK_MS;
    const state = this.listener.signal.aborted ? 'stopping' : this.#ready === null ? 'starting' : 'running';
    if (this.#silentMs < PATIENCE_MS[state]) return;
    this.#isUnresponsive = true;
    this.#process.kill('SIGKILL');
  };

  #post(message: ToHost): void {
    if (this.#outbox.push(message) === 1 && this.#ready !== null) setImmediate(this.#flush);
  }

  readonly #flush = (): void => {
    const batch = this.#outbox;
    this.#outbox = [];
    if (batch.length > 0) this.#process.send(batch);
  };

  #receive(raw: unknown): void {
    this.#silentMs = 0;
    if (!areReports(raw)) {
      this.#receiveOwn(raw);
      return;
    }
    for (const report of raw) {
      if (report.type === 'ended') this.#ended(report.instance, report.dropped, 0, null);
      else if (report.type === 'node') this.#instances.get(report.instance)?.onMessage(report.message);
      else if (report.type === 'sent') this.listener.handled(report.atMs);
      else if (report.gapMs >= STALLED_FROM_MS) this.listener.stalled(report.gapMs);
    }
  }

  /** Forwards a message from the host process itself, `ready` or `failed`, to all its node instances. */
  #receiveOwn(raw: unknown): void {
    const { data: message } = toLabSchema.safeParse(raw);
    if (message?.type === 'ready') {
      this.#ready = message;
      this.#flush();
    }
    for (const instance of this.#instances.values()) instance.onMessage(raw);
  }

  #ended(id: number, dropped: Dropped | null, code: number | null, signal: string | null): void {
    const instance = this.#instances.get(id);
    this.#instances.delete(id);
    instance?.onDropped(dropped);
    instance?.onExit(code, signal);
  }
}

function nothing(): void {
  return;
}
