import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { LinkRule } from '../../shared/cluster/control/toNode';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import { medianOf, p99Of } from '../../shared/delays/delayTail';
import { sleepUntil } from '../../lab/basics/wait';
import type { Cluster } from '../../lab/cluster/cluster';
import { LEAD_MS } from '../../lab/cluster/network';
import { ruledCluster } from '../../lab/faults/actions';
import { requirePossible } from '../../lab/faults/rules';

/** Nobody reads a step for so long, ms. */
const NEVER_MS = 24 * 3_600_000;
/** Well before the longest timeout ends, ms. */
const POSTPONE_INTERVAL_MS = 15_000;
/**
 * A node on a busy machine may act this much later than it should, ms. Nodes that time out together are told this early,
 * and their requests take this long, so that none hears of another before its own timer has expired.
 */
const MARGIN_MS = 400;

/** The election timers of a scenario's real nodes. */
export class ScenarioTimers {
  readonly #cluster: Cluster;
  readonly #postponing: NodeJS.Timeout;
  readonly #ended = new AbortController();
  /** Timers that a step lets expire are not postponed until then, monotonic ms. */
  #expiringUntilMs = -Infinity;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    // The longest timeout is a minute, and a person may read a step for longer.
    this.#postponing = setInterval(() => {
      if (cluster.tuning.timersHeld && monotonicMs() > this.#expiringUntilMs)
        this.#restart(cluster.servers, monotonicMs() + NEVER_MS);
    }, POSTPONE_INTERVAL_MS).unref();
  }

  async setHeld(held: boolean): Promise<void> {
    const cluster = this.#cluster;
    if (held === cluster.tuning.timersHeld) return;
    // Each node then draws a timeout that counts from now.
    this.#restart(cluster.servers, monotonicMs() + MAX_TIMEOUT_MS);
    await cluster.setTimersHeld(held);
  }

  /** @param afterMs at full speed @throws ImpossibleFault for a node that cannot start an election */
  async expire(nodes: readonly NodeId[], afterMs: number): Promise<void> {
    const cluster = this.#cluster;
    for (const node of nodes) requirePossible({ type: 'campaign', node }, ruledCluster(cluster));
    const { signal } = this.#ended;
    // A message still in flight, such as a crashed leader's last heartbeat, would reset the timers.
    await sleep(Math.max(...cluster.network.delays.map(p99Of)) + MARGIN_MS, undefined, { signal });
    const marginMs = nodes.length > 1 ? MARGIN_MS : 0;
    const deadlineMs = monotonicMs() + Math.max(marginMs, afterMs * cluster.tuning.slowdown);
    this.#expiringUntilMs = deadlineMs + MARGIN_MS;
    this.#restart(nodes, deadlineMs);
    if (marginMs > 0)
      cluster.network.impose(monotonicMs() + LEAD_MS, (rules, node) =>
        nodes.includes(node) ? rules.map(delayed) : rules,
      );
    await sleep(deadlineMs + marginMs - monotonicMs(), undefined, { signal });
    if (marginMs > 0) await sleepUntil(cluster.network.refresh());
  }

  end(): void {
    clearInterval(this.#postponing);
    this.#ended.abort();
  }

  #restart(nodes: readonly NodeId[], deadlineMs: number): void {
    const { members } = this.#cluster;
    for (const node of nodes) {
      if (members.runs(node)) members.send(node, { type: 'setElectionDeadline', deadlineMs, restart: true });
    }
  }
}

function delayed(rule: LinkRule): LinkRule {
  return medianOf(rule.delay) < MARGIN_MS ? { ...rule, delay: { kind: 'fixed', ms: MARGIN_MS } } : rule;
}
