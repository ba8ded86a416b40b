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
/** A host with instances is killed after this much silence, ms. Many hosts that start on a busy machine take long. */
const PATIENCE_MS = { running: 5000, starting: 30_000, stopping: 1000 };

export interface HostListener {
  /** Aborted when the work is being stopped. */
  readonly signal: AbortSignal;
  stalled(forMs: number): void;
  /** Called when the process has ended, before its instances are reported. */
  exited(wasUnresponsive: boolean): void;
}

/** Numbers are never reused: a warm host may still have the crash of an earlier instance on its clock. */
let lastInstance = 0;

interface Instance {
  onMessage: (message: unknown) => void;
  onExit: (code: number | null, signal: string | null) => void;
  /** Told when the host has dropped the instance; null for any other end. */
  onDropped: (dropped: Dropped | null) => void;
}

/** The lab's end of one host process. */
export class Host {
  readonly #process: HostProcess;
  readonly #instances = new Map<number, Instance>();
  readonly #exited: Promise<void>;
  /** The host's own `ready`, which each instance repeats. */
  #ready: ToLab | null = null;
  #outbox: ToHost[] = [];
  readonly #watchdog: NodeJS.Timeout;
  /** Counted in checks, so that a suspension of the lab is not blamed on the host. */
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
      else if (report.gapMs >= STALLED_FROM_MS) this.listener.stalled(report.gapMs);
    }
  }

  /** A message of the process itself, `ready` or `failed`, holds for all its instances. */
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
