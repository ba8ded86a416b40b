import type { Answer } from '../../src/shared/cluster/control/toLab';
import type { ClientRequest } from '../../src/shared/cluster/control/toNode';
import type { Fact } from '../../src/shared/cluster/facts';
import type { LogNews } from '../../src/shared/cluster/logReport';
import type { Timing } from '../../src/shared/cluster/settings';
import type { NodeId } from '../../src/shared/basics/ids';
import type { Clock } from '../../src/node/clock';
import { Compaction } from '../../src/node/compaction';
import { Driver } from '../../src/node/driver';
import { encodeStore } from '../../src/node/kv/snapshot';
import { KeyValueStore } from '../../src/node/kv/store';
import { foundLog, LogWrites } from '../../src/node/logWrites';
import { RaftCore } from '../../src/node/raft/core';
import type { Configuration, Message, ServerChange } from '../../src/node/raft/types';
import type { Random } from '../../src/node/random';
import type { VirtualDisk } from './virtualDisk';

export interface Sizes {
  /** Bytes of the log between snapshots. */
  readonly logBytes: number;
  /** Also limits the parts of a snapshot. */
  readonly maxAppendBytes: number;
}

/** Every store starts with some data, so that a snapshot in small parts takes many round trips. */
const FIRST_STORE = encodeStore({ values: new Map([['ballast', 'x'.repeat(16_000)]]), sessions: new Map() });

export interface ServerParts {
  readonly id: NodeId;
  /** The cluster's first servers; none for one that joins later. */
  readonly servers: readonly NodeId[];
  readonly timing: Timing;
  readonly random: Random;
  readonly clock: Clock;
  readonly disk: VirtualDisk;
  readonly sizes: Sizes;
  readonly send: (message: Message) => void;
  readonly answer: (answers: readonly Answer[]) => void;
  readonly onFact: (fact: Fact, atMs: number) => void;
  /** As leader it has given a learner a vote. */
  readonly onPromotion: (learner: NodeId) => void;
  readonly onLog: (news: LogNews, started: boolean) => void;
}

/** All of a node but its process and its socket: core, driver, store, reads and compaction are those of the product. */
export class VirtualServer {
  readonly #core: RaftCore;
  readonly #driver: Driver;
  readonly #store = new KeyValueStore();

  constructor(parts: ServerParts) {
    const { id, servers, timing, random, clock, disk, sizes, onLog } = parts;
    const { logBytes, maxAppendBytes } = sizes;
    const restored = disk.read();
    onLog(foundLog(restored), true);
    const config = { id, servers, timing, random, maxAppendBytes };
    const core = new RaftCore(config, restored, clock.nowMs());
    const snapshot = restored.compacted?.snapshot;
    this.#store.restore(snapshot?.data ?? FIRST_STORE);
    const storage = disk.open((sequence) => {
      driver.durable(sequence);
    });
    const appliedIndex = snapshot?.index ?? 0;
    const writes = new LogWrites({ appliedIndex, compactedIndex: core.compactedIndex });
    let unreportedFacts = 0;
    let { learners } = core.configuration;
    const driver: Driver = new Driver({
      core,
      storage,
      clock,
      store: this.#store,
      appliedIndex,
      compaction: new Compaction({
        core,
        store: this.#store,
        storage,
        logBytes,
        step: (input) => {
          driver.step(input);
        },
        proceed: (action) => {
          action();
        },
        onError: (error) => {
          throw error;
        },
      }),
      send: ({ message }) => {
        parts.send(message);
      },
      answer: parts.answer,
      observer: {
        fact: (fact, atMs) => {
          unreportedFacts += 1;
          parts.onFact(fact, atMs);
        },
        wrote: (persist, atMs) => {
          writes.add(persist, atMs, unreportedFacts);
        },
        stepped: () => {
          const { voters } = core.configuration;
          if (core.role === 'leader')
            for (const learner of learners) if (voters.includes(learner)) parts.onPromotion(learner);
          ({ learners } = core.configuration);
          const news = writes.take(driver.appliedOnDisk, core.compactedIndex);
          if (news === undefined) return;
          unreportedFacts = 0;
          onLog(news, false);
        },
        roundTrip: () => undefined,
        vote: () => undefined,
        waited: () => undefined,
        persisted: () => undefined,
      },
    });
    this.#core = core;
    this.#driver = driver;
  }

  get id(): NodeId {
    return this.#core.id;
  }

  get leads(): boolean {
    return this.#core.role === 'leader';
  }

  /** It leads, and all that it has in its log is committed. */
  get isSettled(): boolean {
    const { commitIndex, lastLogIndex } = this.#core;
    return this.leads && commitIndex === lastLogIndex;
  }

  /** It leads as a voter, and has committed its configuration and an entry of its own term. */
  get isEstablished(): boolean {
    const core = this.#core;
    const hasCommitted = core.isConfigurationCommitted && core.termAt(core.commitIndex) === core.currentTerm;
    return this.leads && hasCommitted && !this.knowsItHasNoVote;
  }

  get configuration(): Configuration {
    return this.#core.configuration;
  }

  /** It knows that it is a learner, or has been removed. */
  get knowsItHasNoVote(): boolean {
    return this.#core.isConfigurationCommitted && !this.configuration.voters.includes(this.id);
  }

  get appliedIndex(): number {
    return this.#driver.appliedIndex;
  }

  /** What it has applied, in bytes that are alike on all servers. */
  get state(): Uint8Array {
    return this.#store.encode();
  }

  receive(message: Message): void {
    this.#driver.receive({ message, stampUs: 0, dueUs: 0 });
  }

  request(request: ClientRequest): void {
    this.#driver.request([request]);
  }

  campaign(): void {
    this.#driver.step({ type: 'campaign' });
  }

  retune(timing: Timing): void {
    this.#driver.step({ type: 'retune', timing });
  }

  /** Ignored while that is impossible. */
  changeServers(change: ServerChange): void {
    this.#driver.step({ type: 'changeServers', change });
  }

  transferTo(target: NodeId): void {
    this.#driver.step({ type: 'transferLeadership', target });
  }
}
