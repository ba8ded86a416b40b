import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { packRequests } from '../../node/clientMessages';
import type { Outcome } from '../../shared/cluster/control/toLab';
import type { Cluster } from '../../lab/cluster/cluster';
import { perform, ruledCluster } from '../../lab/faults/actions';
import { requirePossible } from '../../lab/faults/rules';
import { ScenarioTimers } from './scenarioTimers';
import type { NodeView, StepAction, SteppedCluster } from './steppedCluster';

/** Maximum number of log entries read per node; more than a scenario file can list for one log. */
const MAX_ENTRIES = 200;

interface WaitingClient {
  readonly node: NodeId;
  /** The node's start count when the request was sent, to detect a restart. */
  readonly starts: number;
  readonly resolve: (outcome: Outcome | null) => void;
}

export class RealNodes implements SteppedCluster {
  readonly #cluster: Cluster;
  readonly timers: ScenarioTimers;
  readonly #waiting = new Map<number, WaitingClient>();
  /** Callbacks that wake the pending `changed` calls. */
  readonly #sleepers = new Set<() => void>();
  readonly #subscriptions: readonly (() => void)[];
  /** Request IDs count down from zero, so they never collide with those of the cluster's own clients. */
  #lastRequestId = 0;
  /** Real time and scenario time at the last speed change, and the slowdown factor since then. */
  #pace: { readonly awakeMs: number; readonly ownMs: number; readonly slowdown: number };

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.timers = new ScenarioTimers(cluster);
    this.#pace = { awakeMs: cluster.suspension.awakeMs, ownMs: 0, slowdown: cluster.tuning.slowdown };
    const { events } = cluster;
    this.#subscriptions = [
      cluster.idleness.prevent(),
      events.onAnswer(({ requestId, outcome }) => {
        this.#answer(requestId, outcome);
      }),
      // Subscribe to both: a requested crash is reported as an event, an unexpected one as a change.
      events.onEvent(() => {
        this.#giveUpLost();
        this.#followSpeed();
      }),
      events.onChange(() => {
        this.#giveUpLost();
      }),
    ];
  }

  get servers(): readonly NodeId[] {
    return this.#cluster.servers;
  }

  /** Scenario time, scaled by slow motion. Excludes time in which the machine or this process was suspended. */
  get nowMs(): number {
    const { awakeMs, ownMs, slowdown } = this.#pace;
    return ownMs + (this.#cluster.suspension.awakeMs - awakeMs) / slowdown;
  }

  get slowdown(): number {
    return this.#pace.slowdown;
  }

  #followSpeed(): void {
    const { slowdown } = this.#cluster.tuning;
    if (slowdown === this.slowdown) return;
    this.#pace = { awakeMs: this.#cluster.suspension.awakeMs, ownMs: this.nowMs, slowdown };
    this.#wakeAll();
  }

  #wakeAll(): void {
    for (const wake of [...this.#sleepers]) wake();
  }

  async perform(action: StepAction): Promise<void> {
    if (action.type === 'heartbeat') await this.#heartbeat(action.node);
    else if (action.type === 'timeout') await this.timers.expire(action.nodes, action.afterMs);
    else if (action.type === 'startTimers') await this.timers.setHeld(false);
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
      const timeout = setTimeout(end, Math.max(0, untilMs - this.nowMs) * this.slowdown);
    });
  }

  end(): void {
    this.timers.end();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const requestId of [...this.#waiting.keys()]) this.#answer(requestId, null);
    this.#wakeAll();
  }

  #answer(requestId: number, outcome: Outcome | null): void {
    this.#waiting.get(requestId)?.resolve(outcome);
    this.#waiting.delete(requestId);
  }

  /** Resolves the pending requests to crashed or restarted nodes with null, since no response can arrive. */
  #giveUpLost(): void {
    for (const [requestId, { node, starts }] of [...this.#waiting]) {
      const handle = this.#cluster.members.require(node);
      if (handle.process === 'crashed' || handle.starts !== starts) this.#answer(requestId, null);
    }
  }

  /** Makes the node send a heartbeat. Resolves once it is sent, after which links can safely be changed. */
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
}
