import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { packRequests } from '../../node/clientMessages';
import type { Outcome } from '../../shared/cluster/control/toLab';
import { electsWhenAsked } from '../../shared/scenario/scenario';
import type { Cluster } from '../cluster/cluster';
import { perform, ruledCluster } from '../faults/actions';
import { requirePossible } from '../faults/rules';
import type { NodeView, StepAction, SteppedCluster } from './steppedCluster';

/** More than a scenario can have. */
const MAX_ENTRIES = 200;
/** Nobody reads a step for so long, ms. */
const NEVER_MS = 24 * 3_600_000;
/** Well before the longest timeout ends, ms. */
const POSTPONE_INTERVAL_MS = 15_000;

interface WaitingClient {
  readonly node: NodeId;
  /** Which of the node's processes was asked. */
  readonly starts: number;
  readonly resolve: (outcome: Outcome | null) => void;
}

/** A scenario's cluster of real nodes. */
export class RealNodes implements SteppedCluster {
  readonly #cluster: Cluster;
  readonly #postponing: NodeJS.Timeout | null;
  readonly #waiting = new Map<number, WaitingClient>();
  /** Who waits for a change. */
  readonly #sleepers = new Set<() => void>();
  readonly #subscriptions: readonly (() => void)[];
  /** Negative, unlike those of the cluster's own clients. */
  #lastRequestId = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const { events } = cluster;
    this.#subscriptions = [
      cluster.idleness.prevent(),
      events.onAnswer(({ requestId, outcome }) => {
        this.#answer(requestId, outcome);
      }),
      // A crash that the lab asks for is an event, one by itself a change.
      events.onEvent(() => {
        this.#giveUpLost();
      }),
      events.onChange(() => {
        this.#giveUpLost();
      }),
    ];
    this.#postponing = electsWhenAsked(cluster.settings)
      ? setInterval(() => {
          this.#postponeElections();
        }, POSTPONE_INTERVAL_MS)
      : null;
    this.#postponing?.unref();
  }

  get servers(): readonly NodeId[] {
    return this.#cluster.servers;
  }

  /** A suspension does not use up a step's time. */
  get nowMs(): number {
    return this.#cluster.suspension.awakeMs;
  }

  async perform(action: StepAction): Promise<void> {
    if (action.type === 'heartbeat') await this.#heartbeat(action.node);
    else await perform(this.#cluster, action);
  }

  request(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<Outcome | null> {
    const { members } = this.#cluster;
    const { process, starts } = members.require(node);
    if (process !== 'running') return Promise.resolve(null);
    const requestId = (this.#lastRequestId -= 1);
    return new Promise((resolve) => {
      this.#waiting.set(requestId, { node, starts, resolve });
      members.send(node, { type: 'requests', requests: packRequests([{ requestId, command }]) });
    });
  }

  async look(): Promise<readonly NodeView[]> {
    const { members, logs } = this.#cluster;
    const view = await logs.read({ fromIndex: 1, count: MAX_ENTRIES });
    return view.nodes.map((log) => {
      const { process, status } = members.require(log.id);
      return { id: log.id, process, status, log };
    });
  }

  changed(untilMs: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(timeout);
        unsubscribe();
        this.#sleepers.delete(end);
        resolve();
      };
      this.#sleepers.add(end);
      const unsubscribe = this.#cluster.events.onChange(end);
      const timeout = setTimeout(end, Math.max(0, untilMs - this.nowMs));
    });
  }

  end(): void {
    if (this.#postponing !== null) clearInterval(this.#postponing);
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const requestId of [...this.#waiting.keys()]) this.#answer(requestId, null);
    for (const wake of [...this.#sleepers]) wake();
  }

  #answer(requestId: number, outcome: Outcome | null): void {
    this.#waiting.get(requestId)?.resolve(outcome);
    this.#waiting.delete(requestId);
  }

  /** Clients whose node has crashed hear nothing more. */
  #giveUpLost(): void {
    for (const [requestId, { node, starts }] of [...this.#waiting]) {
      const handle = this.#cluster.members.require(node);
      if (handle.process === 'crashed' || handle.starts !== starts) this.#answer(requestId, null);
    }
  }

  /** Resolves when it has left: the links may change then. */
  #heartbeat(node: NodeId): Promise<void> {
    const { events, members } = this.#cluster;
    requirePossible({ type: 'heartbeat', node }, ruledCluster(this.#cluster));
    const atMs = monotonicMs();
    return new Promise((resolve) => {
      const unsubscribe = events.onFact(({ node: from, fact }) => {
        if (from !== node || fact.type !== 'timerFired' || fact.deadlineMs !== atMs) return;
        unsubscribe();
        resolve();
      });
      members.send(node, { type: 'heartbeat', atMs });
    });
  }

  /** The longest timeout is a minute, and a person may read a step for longer. */
  #postponeElections(): void {
    const { members } = this.#cluster;
    const deadlineMs = monotonicMs() + NEVER_MS;
    for (const { id, process, leads } of members.all) {
      if (process === 'running' && !leads) members.send(id, { type: 'setElectionDeadline', deadlineMs });
    }
  }
}
