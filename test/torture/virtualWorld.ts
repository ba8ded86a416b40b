import type { Outcome } from '../../src/shared/cluster/control/toLab';
import type { StampedFact } from '../../src/shared/cluster/facts';
import type { LogReport } from '../../src/shared/cluster/logReport';
import type { Timing } from '../../src/shared/cluster/settings';
import { serverIds, type NodeId } from '../../src/shared/basics/ids';
import type { ClientEvent } from '../../src/shared/safety/clientEvent';
import { ClusterSafety } from '../../src/lab/safety/clusterSafety';
import { EventQueue } from '../../src/lab/simulation/eventQueue';
import type { Clock, Timer } from '../../src/node/clock';
import { seededRandom, type Random } from '../../src/node/random';
import type { Message, MessageType } from '../../src/node/raft/types';
import { Conduct } from './conduct';
import { VirtualDisk } from './virtualDisk';
import { VirtualServer, type Sizes } from './virtualServer';

/** How the network treats messages, and disks writes, for the time being. */
export interface Weather {
  /** Chances of a message to be lost, or to arrive twice. */
  readonly loss: number;
  readonly duplicate: number;
  /** A message takes up to so long, each its own time: late ones are overtaken. ms */
  readonly delayMs: number;
  readonly writeMs: number;
}

export const FAIR: Weather = { loss: 0, duplicate: 0, delayMs: 2, writeMs: 1 };

interface Place {
  readonly disk: VirtualDisk;
  /** Null while it is down. */
  server: VirtualServer | null;
  /** What happens to it while it is paused; null while it runs. */
  paused: (() => void)[] | null;
  /** Requests that it has not answered. */
  readonly requests: Map<number, (outcome: Outcome | null) => void>;
  starts: number;
  /** What it runs with once it has been told, and starts with. */
  timing: Timing;
}

export interface WorldOptions extends Sizes {
  readonly servers: number;
  /** Servers that run and are in the cluster only once they are added. */
  readonly spares: number;
  readonly seed: number;
  readonly timing: Timing;
}

/** Servers, disks, network and clocks in virtual time. The same seed and the same calls always give the same history. */
export class VirtualWorld {
  readonly servers: readonly NodeId[];
  readonly safety: ClusterSafety;
  readonly conduct = new Conduct();
  weather = FAIR;
  readonly #options: WorldOptions;
  readonly #random: Random;
  readonly #queue = new EventQueue<() => void>();
  readonly #places = new Map<NodeId, Place>();
  readonly #cut = new Set<string>();
  #heldType: MessageType | null = null;
  readonly #held: Message[] = [];
  #nowMs = 0;
  #lastRequestId = 0;
  #onFact: ((fact: StampedFact) => void) | null = null;
  #onLog: ((report: LogReport) => void) | null = null;
  #onChange: ((node: NodeId) => void) | null = null;
  #onClient: ((event: ClientEvent) => void) | null = null;

  constructor(options: WorldOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed, 1);
    this.servers = serverIds(options.servers + options.spares);
    this.safety = new ClusterSafety({
      onFact: (listener) => (this.#onFact = listener),
      onLog: (listener) => (this.#onLog = listener),
      onChange: (listener) => (this.#onChange = listener),
      onClient: (listener) => (this.#onClient = listener),
    });
    for (const id of this.servers) {
      const place: Place = {
        disk: new VirtualDisk((action) => {
          const { starts } = place;
          this.after(this.#random() * this.weather.writeMs, () => {
            if (place.starts === starts) this.#at(place, action);
          });
        }),
        server: null,
        paused: null,
        requests: new Map(),
        starts: 0,
        timing: options.timing,
      };
      this.#places.set(id, place);
      this.start(id);
    }
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  after(ms: number, action: () => void): void {
    this.#queue.push(this.#nowMs + ms, action);
  }

  /** Lets time pass, until `isOver` says so. */
  async run(untilMs: number, isOver = (): boolean => false): Promise<void> {
    while (this.#queue.nextMs <= untilMs && !isOver()) {
      this.#nowMs = this.#queue.nextMs;
      this.#queue.pop()?.();
      // Promises are kept between two events.
      await Promise.resolve();
    }
    if (!isOver()) this.#nowMs = untilMs;
  }

  runFor(ms: number): Promise<void> {
    return this.run(this.#nowMs + ms);
  }

  tell(event: ClientEvent): void {
    this.#onClient?.(event);
  }

  request(to: NodeId, command: Uint8Array<ArrayBuffer>, heard: (outcome: Outcome | null) => void): void {
    const place = this.#place(to);
    const requestId = (this.#lastRequestId += 1);
    this.after(this.#random() * FAIR.delayMs, () => {
      const { server } = place;
      if (server === null) {
        heard(null);
        return;
      }
      place.requests.set(requestId, heard);
      this.#at(place, () => {
        server.request({ requestId, command });
      });
    });
  }

  start(id: NodeId): void {
    const place = this.#place(id);
    if (place.server !== null) return;
    place.starts += 1;
    const { seed, servers } = this.#options;
    place.server = new VirtualServer({
      id,
      servers: id <= servers ? serverIds(servers) : [],
      timing: place.timing,
      sizes: this.#options,
      random: seededRandom(seed, 100 * place.starts + id),
      clock: this.#clockOf(place),
      disk: place.disk,
      send: (message) => {
        this.conduct.sent(message);
        if (message.type === this.#heldType) this.#held.push(message);
        else this.#carry(message);
      },
      answer: (answers) => {
        for (const { requestId, outcome } of answers) {
          const heard = place.requests.get(requestId);
          place.requests.delete(requestId);
          if (heard !== undefined)
            this.after(this.#random() * FAIR.delayMs, () => {
              heard(outcome);
            });
        }
      },
      onFact: (fact, atMs) => {
        this.#onFact?.({ node: id, atMs, fact });
        if (place.server !== null) this.conduct.observed(place.server, fact, atMs);
      },
      onPromotion: (learner) => {
        this.conduct.promoted(id, learner, this.#nowMs);
      },
      onLog: (news, started) => {
        this.#onLog?.({ ...news, node: id, started });
        this.#onChange?.(id);
      },
    });
  }

  /** @param written so many of its writes that were under way reach the disk */
  cutPower(id: NodeId, written: number): void {
    const place = this.#place(id);
    if (place.server === null) return;
    place.disk.cutPower(written);
    place.server = null;
    place.paused = null;
    for (const heard of place.requests.values())
      this.after(FAIR.delayMs, () => {
        heard(null);
      });
    place.requests.clear();
  }

  pause(id: NodeId): void {
    this.#place(id).paused ??= [];
  }

  resume(id: NodeId): void {
    const place = this.#place(id);
    const missed = place.paused ?? [];
    place.paused = null;
    for (const happens of missed) this.after(0, happens);
  }

  cut(from: NodeId, to: NodeId): void {
    this.#cut.add(`${from}-${to}`);
  }

  isolate(id: NodeId): void {
    for (const other of this.servers) {
      this.cut(id, other);
      this.cut(other, id);
    }
  }

  heal(): void {
    this.#cut.clear();
  }

  /** Messages of this type wait in the network until `release`. */
  hold(type: MessageType): void {
    this.#heldType = type;
  }

  release(): void {
    this.#heldType = null;
    for (const message of this.#held.splice(0)) this.#carry(message);
  }

  /** A paused server is told when it resumes. */
  retune(id: NodeId, timing: Timing): void {
    const place = this.#place(id);
    place.timing = timing;
    this.#at(place, () => place.server?.retune(place.timing));
  }

  /** Those that are neither down nor paused. */
  get running(): VirtualServer[] {
    return this.servers.flatMap((id) => this.at(id) ?? []);
  }

  /** The server that runs there; null while it is down or paused. */
  at(id: NodeId): VirtualServer | null {
    const { server, paused } = this.#place(id);
    return paused === null ? server : null;
  }

  #carry(message: Message): void {
    const { loss, duplicate, delayMs } = this.weather;
    if (this.#random() < loss) return;
    const copies = this.#random() < duplicate ? 2 : 1;
    for (let copy = 0; copy < copies; copy += 1) {
      this.after(this.#random() * delayMs, () => {
        if (this.#cut.has(`${message.from}-${message.to}`)) return;
        const place = this.#place(message.to);
        this.#at(place, () => {
          if (place.server === null) return;
          this.conduct.delivered(message, this.#nowMs);
          place.server.receive(message);
        });
      });
    }
  }

  /** Something happens to a server now, or once it resumes. */
  #at(place: Place, happens: () => void): void {
    if (place.paused === null) happens();
    else {
      const { starts } = place;
      place.paused.push(() => {
        if (place.starts === starts && place.server !== null) this.#at(place, happens);
      });
    }
  }

  #clockOf(place: Place): Clock {
    const { starts } = place;
    const timer = (action: () => void): Timer => {
      let set = 0;
      return {
        set: (dueMs) => {
          const mine = (set += 1);
          if (dueMs === Infinity) return;
          this.after(Math.max(0, dueMs - this.#nowMs), () => {
            if (mine !== set || place.server === null || place.starts !== starts) return;
            this.#at(place, () => {
              if (mine === set) action();
            });
          });
        },
        clear: () => {
          set += 1;
        },
      };
    };
    const runAt = (dueMs: number, action: () => void): void => {
      timer(action).set(dueMs);
    };
    return { nowMs: () => this.#nowMs, timer, runAt, runAbout: runAt };
  }

  #place(id: NodeId): Place {
    const place = this.#places.get(id);
    if (place === undefined) throw new Error(`there is no server ${id}`);
    return place;
  }
}
