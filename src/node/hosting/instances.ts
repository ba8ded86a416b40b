import { Stretch } from '../../shared/basics/stretch';
import {
  STALLED_FROM_MS,
  type Dropped,
  type DropPlan,
  type FromHost,
  type Hosting,
  type ToHost,
} from '../../shared/cluster/control/hosted';
import type { NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import { thrifty, type PreciseClock, type Timer } from '../clock';
import { failureOf } from '../controlChannel';
import { RaftNode } from '../node';
import { InstanceClock } from './instanceClock';
import type { SharedSocket } from './sharedSocket';
import { stretchedClock } from './stretchedClock';

const ALIVE_EVERY_MS = 100;

interface Instance {
  readonly node: RaftNode;
  /** The instance's clock in real time. The node itself sees that time through `stretch`. */
  readonly clock: InstanceClock;
  readonly stretch: Stretch;
  /** Settles when the node has its socket, or has failed to get one. */
  readonly listening: Promise<void>;
}

export class Instances {
  readonly #running = new Map<number, Instance>();
  readonly #later: Timer;
  readonly #nextAlive: Timer;
  /** When the host last sent an `alive` message, or null while it runs no nodes. */
  #aliveMs: number | null = null;
  #outbox: FromHost[] = [];
  #hosting: Hosting = { absorbedMs: 0, slackMs: 0, batchMs: 0 };
  #hasClients = false;
  #isFlushDue = false;

  constructor(
    private readonly clock: PreciseClock,
    private readonly socket: SharedSocket,
    private readonly send: (batch: readonly FromHost[]) => void,
  ) {
    this.#later = clock.timer(this.#flush);
    this.#nextAlive = clock.timer(() => {
      this.#post(this.#alive());
    });
  }

  receive(batch: readonly ToHost[]): void {
    const nowMs = this.clock.nowMs();
    for (const order of batch) {
      if (order.type === 'hosting') {
        this.#hosting = order.hosting;
        this.#hasClients = false;
        this.clock.approach = thrifty(order.hosting.slackMs);
        continue;
      }
      const { instance } = order;
      // Orders are scheduled on the clock, so that none overtakes a crash that is already due.
      if (order.type === 'node') {
        this.#actAt(nowMs, instance, () => {
          this.#handle(instance, order.message);
        });
        continue;
      }
      this.#actAt(nowMs, instance, () => {
        this.#drop(instance, nowMs, order.plan);
      });
    }
  }

  #drop(id: number, fromMs: number, plan: DropPlan | undefined): void {
    if (plan === undefined) {
      this.#end(id);
      return;
    }
    const { stretch = new Stretch(1) } = this.#running.get(id) ?? {};
    // The heartbeat is scheduled first, so it is sent even if the crash is due at the same moment.
    if (plan.heartbeat) this.#handle(id, { type: 'heartbeat', atMs: stretch.clusterMs(fromMs) });
    const scheduledMs = stretch.clusterMs(fromMs) + plan.afterMs;
    this.#actAt(stretch.realMs(scheduledMs), id, () => {
      const realMs = this.#running.get(id)?.clock.nowMs();
      if (realMs !== undefined) this.#end(id, { scheduledMs, happenedMs: stretch.clusterMs(realMs) });
    });
  }

  #actAt(dueMs: number, id: number, action: () => void): void {
    this.clock.runAt(dueMs, () => {
      const own = this.#running.get(id)?.clock;
      if (own === undefined) action();
      else own.act(dueMs, action);
    });
  }

  #handle(id: number, message: ToNode): void {
    this.#hasClients ||= message.type === 'requests';
    try {
      if (message.type === 'start') this.#start(id, message.config);
      else this.#running.get(id)?.node.handle(message);
    } catch (error) {
      this.#fail(id, error);
    }
  }

  #start(id: number, config: NodeConfig): void {
    const { absorbedMs = this.#hosting.absorbedMs } = config;
    const clock = new InstanceClock(this.clock, absorbedMs, config.durability === 'fsync');
    const stretch = new Stretch(config.stretch ?? 1);
    const node = new RaftNode(
      config,
      {
        shared: this.socket,
        send: (message) => {
          if (this.#running.has(id)) this.#post({ type: 'node', instance: id, message });
        },
        exit: (reason) => {
          if (reason === null) this.#end(id);
          else this.#fail(id, reason);
        },
      },
      stretchedClock(clock, stretch),
    );
    const listening = node.listen().catch((error: unknown) => {
      this.#fail(id, error);
    });
    this.#running.set(id, { node, clock, stretch, listening });
    if (this.#aliveMs === null) this.#post(this.#alive());
  }

  /** Creates an `alive` message for the lab and schedules the next one. */
  #alive(): FromHost {
    const nowMs = this.clock.nowMs();
    const gapMs = nowMs - (this.#aliveMs ?? nowMs);
    this.#aliveMs = this.#running.size > 0 ? nowMs : null;
    this.#nextAlive.set((this.#aliveMs ?? Infinity) + ALIVE_EVERY_MS);
    return { type: 'alive', gapMs };
  }

  #fail(id: number, error: unknown): void {
    this.#post({ type: 'node', instance: id, message: failureOf(error) });
    this.#end(id);
  }

  /** Closes an instance and reports `ended`, even if it never started, because the lab waits for that report. */
  #end(id: number, dropped: Dropped | null = null): void {
    const instance = this.#running.get(id);
    const ended: FromHost = { type: 'ended', instance: id, dropped };
    instance?.clock.close();
    const closed = instance?.node.close();
    this.#running.delete(id);
    // Close twice: a node that was still binding gets its socket after the first `close`.
    const released = Promise.all([closed, instance?.listening]).then(() => instance?.node.close());
    const report = (): void => {
      this.#post(ended);
    };
    released.then(report, report);
  }

  #post(message: FromHost): void {
    if (this.#outbox.push(message) === 1) this.#later.set(this.clock.nowMs() + this.#hosting.batchMs);
    const isUrgent = this.#hosting.batchMs === 0 || (this.#hasClients && announcesLeader(message));
    if (!isUrgent || this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(this.#flush);
  }

  readonly #flush = (): void => {
    this.#later.clear();
    this.#isFlushDue = false;
    const batch = this.#outbox;
    this.#outbox = [];
    if (this.clock.nowMs() - (this.#aliveMs ?? Infinity) >= STALLED_FROM_MS) batch.push(this.#alive());
    if (batch.length > 0) this.send([...batch, { type: 'sent', atMs: this.clock.nowMs() }]);
  };
}

/** True if the report announces a new leader. Batching such a report would add to the downtime of waiting clients. */
function announcesLeader(report: FromHost): boolean {
  if (report.type !== 'node' || report.message.type !== 'telemetry') return false;
  return report.message.facts.some(({ fact }) => fact.type === 'roleChanged' && fact.role === 'leader');
}
