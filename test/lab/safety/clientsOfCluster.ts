import { ClientHistory } from '../../../src/lab/safety/clientHistory';
import { encodeCommand } from '../../../src/node/kv/command';
import { decodeResult } from '../../../src/node/kv/result';
import { KeyValueStore } from '../../../src/node/kv/store';
import type { RaftCore } from '../../../src/node/raft/core';
import { serverIds, nodeLetter, type NodeId } from '../../../src/shared/basics/ids';
import type { ClientOperation } from '../../../src/shared/safety/clientEvent';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import { CheckedCluster, type CheckedClusterOptions } from './checkedCluster';

/** Clients wait no longer, ms. */
const PATIENCE_MS = 1000;

interface Waiting {
  readonly client: string;
  readonly isGet: boolean;
  readonly term: number;
}

/** A leader that has applied what a client asked for answers it; one that reads locally answers `get` at once. */
export class ServedCluster {
  readonly history = new ClientHistory();
  readonly #cluster: CheckedCluster;
  readonly #servers: readonly NodeId[];
  readonly #readsLocally: boolean;
  readonly #stores = new Map<string, { store: KeyValueStore; applied: number }>();
  /** By server and index. */
  readonly #waiting = new Map<string, Waiting>();
  #clients = 0;

  constructor(options: CheckedClusterOptions, { readsLocally }: { readonly readsLocally: boolean }) {
    this.#readsLocally = readsLocally;
    this.#servers = serverIds(options.nodes);
    this.#cluster = new CheckedCluster({
      ...options,
      told: (event) => {
        this.#told(event);
      },
    }).disturb();
    const { cluster, random } = this.#cluster;
    const call = (): void => {
      this.#call(
        random() < 0.5 ? { type: 'get', key: 'x' } : { type: 'put', key: 'x', value: `${this.#clients}` },
      );
      cluster.plan(cluster.nowMs + 30 * random(), call);
    };
    cluster.plan(1, call);
  }

  run(untilMs: number): void {
    const { cluster } = this.#cluster;
    while (cluster.nextEventMs < untilMs && this.history.violations.length === 0) cluster.advance();
    this.history.end();
  }

  /** Any server that believes that it leads is asked, by a new client each time. */
  #call(operation: Exclude<ClientOperation, { type: 'append' | 'cas' }>): void {
    const { cluster, random } = this.#cluster;
    const leaders = this.#servers.filter((id) => cluster.core(id)?.canPropose);
    const id = leaders[Math.floor(random() * leaders.length)];
    const core = id === undefined ? null : cluster.core(id);
    if (id === undefined || core === null) return;
    this.#clients += 1;
    const client = `c${this.#clients}`;
    this.history.take({ type: 'called', client, operation });
    const command = encodeCommand({ ...operation, clientId: this.#clients, sequence: 1 });
    const isGet = operation.type === 'get';
    if (isGet && this.#readsLocally) {
      this.#answer(client, this.#storeOf(nodeLetter(id)).store.apply(command), isGet);
      return;
    }
    const place = `${nodeLetter(id)} ${core.lastLogIndex + 1}`;
    const waiting = { client, isGet, term: core.currentTerm };
    this.#waiting.set(place, waiting);
    cluster.plan(cluster.nowMs + PATIENCE_MS, () => {
      if (this.#waiting.get(place) === waiting) this.#waiting.delete(place);
      this.history.take({ type: 'gaveUp', client });
    });
    cluster.step(id, { type: 'propose', command });
  }

  #told(event: RaftEvent): void {
    if (event.type === 'started') this.#stores.delete(event.node);
    if (event.type !== 'applied') return;
    const served = this.#storeOf(event.node);
    const core = this.#coreOf(event.node);
    for (; served.applied < event.index; served.applied += 1) {
      const index = served.applied + 1;
      const { term, command } = core.entryAt(index);
      const result = command === null ? null : served.store.apply(command);
      const waiting = this.#waiting.get(`${event.node} ${index}`);
      this.#waiting.delete(`${event.node} ${index}`);
      if (waiting?.term === term && result !== null) this.#answer(waiting.client, result, waiting.isGet);
    }
  }

  #answer(client: string, bytes: Uint8Array, isGet: boolean): void {
    const result = decodeResult(bytes);
    const value = result?.status === 'value' ? result.value : null;
    this.history.take({ type: 'answered', client, ...(isGet ? { value } : {}) });
  }

  #storeOf(node: string): { store: KeyValueStore; applied: number } {
    const served = this.#stores.get(node) ?? { store: new KeyValueStore(), applied: 0 };
    this.#stores.set(node, served);
    return served;
  }

  #coreOf(node: string): RaftCore {
    const core = this.#cluster.cluster.core(this.#servers.find((id) => nodeLetter(id) === node) ?? 0);
    if (core === null) throw new Error(`${node} does not run`);
    return core;
  }
}
