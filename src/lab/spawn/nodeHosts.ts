import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import {
  isBatch,
  type Dropped,
  type FromHost,
  type Hosting,
  type ToHost,
} from '../../shared/cluster/control/hosted';
import { toLabSchema, type ToLab } from '../../shared/cluster/control/toLab';
import type { ForkedProcess, Spawner } from './spawner';

type HostProcess = ForkedProcess<readonly ToHost[]>;

/**
 * Runs the nodes of many clusters in one process per node ID, so messages still cross between processes. To a cluster, an
 * instance in a host looks like a process. A host that dies takes its instances along, and the next node gets a new host.
 */
export class NodeHosts implements Spawner {
  readonly hosting: Hosting;
  readonly #forkHost: (name: string) => HostProcess;
  readonly #onDeath: (node: NodeId) => void;
  readonly #hosts = new Map<NodeId, Host>();

  /**
   * @param onDeath called when a host has ended by itself, before its instances are reported
   * @throws LabError `unsupported` when the spawner starts members of another system
   */
  constructor(spawner: Spawner, hosting: Hosting, onDeath: (node: NodeId) => void) {
    if (spawner.forkHost === undefined)
      throw new LabError('unsupported', 'Only the built-in nodes can share processes.');
    this.#forkHost = spawner.forkHost.bind(spawner);
    this.hosting = hosting;
    this.#onDeath = onDeath;
  }

  fork(_name: string, node: NodeId): ForkedProcess {
    let host = this.#hosts.get(node);
    if (host === undefined) {
      host = new Host(this.#forkHost(`raft-lab host ${nodeLetter(node)}`), this.hosting, () => {
        if (this.#hosts.delete(node)) this.#onDeath(node);
      });
      this.#hosts.set(node, host);
    }
    return host.add();
  }

  /** Ends or releases all hosts. */
  async close(): Promise<void> {
    const hosts = [...this.#hosts.values()];
    this.#hosts.clear();
    await Promise.all(hosts.map((host) => host.close()));
  }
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
class Host {
  readonly #process: HostProcess;
  readonly #instances = new Map<number, Instance>();
  readonly #exited: Promise<void>;
  /** The host's own `ready`, which each instance repeats. */
  #ready: ToLab | null = null;
  #outbox: ToHost[] = [];

  constructor(process: HostProcess, hosting: Hosting, onExit: () => void) {
    this.#post({ type: 'hosting', hosting });
    this.#process = process;
    process.onMessage((message) => {
      this.#receive(message);
    });
    this.#exited = new Promise((resolve) => {
      process.onExit((code, signal) => {
        onExit();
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
    if (this.#process.release && this.#instances.size === 0) {
      this.#process.release();
      return;
    }
    this.#process.kill('SIGKILL');
    await this.#exited;
  }

  #post(message: ToHost): void {
    if (this.#outbox.push(message) === 1 && this.#ready !== null) setImmediate(this.#flush);
  }

  readonly #flush = (): void => {
    const batch = this.#outbox;
    this.#outbox = [];
    if (batch.length > 0) this.#process.send(batch);
  };

  #receive(raw: unknown): void {
    if (!isBatch<FromHost>(raw)) {
      this.#receiveOwn(raw);
      return;
    }
    for (const report of raw) {
      if (report.type === 'ended') this.#ended(report.instance, report.dropped, 0, null);
      else this.#instances.get(report.instance)?.onMessage(report.message);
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
