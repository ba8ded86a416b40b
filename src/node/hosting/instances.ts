import { toHostSchema, type FromHost } from '../../shared/cluster/control/hosted';
import type { NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import type { Clock, Timer } from '../clock';
import { failureOf, understood, understoodByNode } from '../controlChannel';
import { RaftNode } from '../node';
import { InstanceClock } from './instanceClock';

/** A report waits this long for others to share its send, ms. */
const BATCH_MS = 25;

interface Instance {
  readonly node: RaftNode;
  readonly clock: InstanceClock;
  /** Settles when the node has its socket, or has failed to get one. */
  readonly listening: Promise<void>;
}

/** The nodes that one host process runs, each of a different cluster. */
export class Instances {
  readonly #running = new Map<number, Instance>();
  readonly #later: Timer;
  #outbox: FromHost[] = [];
  /** Clients wait for answers and for news of a leader, so nothing waits for a batch once there are any. */
  #hasClients = false;
  #isFlushDue = false;

  constructor(
    private readonly clock: Clock,
    private readonly absorbedMs: number,
    private readonly send: (batch: readonly FromHost[]) => void,
  ) {
    this.#later = clock.timer(this.#flush);
  }

  /** @throws LabError `bad-argument` for anything but a batch of the lab's messages */
  receive(batch: unknown): void {
    const nowMs = this.clock.nowMs();
    for (const order of understood(toHostSchema, batch)) {
      const { instance } = order;
      // Through the clock, so that nothing overtakes a crash that is already due.
      if (order.type === 'node') {
        const message = understoodByNode(order.message);
        this.#actAt(nowMs, instance, () => {
          this.#handle(instance, message);
        });
        continue;
      }
      // A crash takes its place in the clock only after earlier orders have, so a heartbeat for the same moment is sent.
      this.clock.runAt(nowMs, () => {
        this.#actAt(Math.max(nowMs, order.atMs), instance, () => {
          this.#end(instance);
        });
      });
    }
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
      else if (message.type !== 'thrift') this.#running.get(id)?.node.handle(message);
    } catch (error) {
      this.#fail(id, error);
    }
  }

  #start(id: number, config: NodeConfig): void {
    const clock = new InstanceClock(this.clock, this.absorbedMs);
    const node = new RaftNode(
      config,
      {
        isShared: true,
        send: (message) => {
          if (this.#running.has(id)) this.#post({ type: 'node', instance: id, message });
        },
        exit: (reason) => {
          if (reason === null) this.#end(id);
          else this.#fail(id, reason);
        },
      },
      clock,
    );
    const listening = node.listen().catch((error: unknown) => {
      this.#fail(id, error);
    });
    this.#running.set(id, { node, clock, listening });
  }

  #fail(id: number, error: unknown): void {
    this.#post({ type: 'node', instance: id, message: failureOf(error) });
    this.#end(id);
  }

  /** Always answers, also for an instance that never started: the lab waits for the end of each. */
  #end(id: number): void {
    const instance = this.#running.get(id);
    const ended: FromHost = { type: 'ended', instance: id, atMs: (instance?.clock ?? this.clock).nowMs() };
    instance?.clock.close();
    const closed = instance?.node.close();
    this.#running.delete(id);
    // A node that was still binding gets its socket after the first `close`.
    const released = Promise.all([closed, instance?.listening]).then(() => instance?.node.close());
    const report = (): void => {
      this.#post(ended);
    };
    released.then(report, report);
  }

  #post(message: FromHost): void {
    if (this.#outbox.push(message) === 1) this.#later.set(this.clock.nowMs() + BATCH_MS);
    if (!this.#hasClients || this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(this.#flush);
  }

  readonly #flush = (): void => {
    this.#later.clear();
    this.#isFlushDue = false;
    const batch = this.#outbox;
    this.#outbox = [];
    if (batch.length > 0) this.send(batch);
  };
}
