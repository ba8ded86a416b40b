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

/** Delay by which held election timers are postponed, ms: longer than any user spends on a step. */
const NEVER_MS = 24 * 3_600_000;
/** Interval between postponements of held election timers, ms. Well below the longest election timeout. */
const POSTPONE_INTERVAL_MS = 15_000;
/**
 * Allowance for a node that runs late on a busy machine, ms. Nodes that must time out together get this much notice,
 * and their messages are delayed this long, so that none receives a vote request before its own timer expires.
 */
const MARGIN_MS = 400;

export class ScenarioTimers {
  readonly #cluster: Cluster;
  readonly #postponing: NodeJS.Timeout;
  readonly #ended = new AbortController();
  /** Monotonic time, ms, until which postponement is suspended so that a step's timers can expire. */
  #expiringUntilMs = -Infinity;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    // A scenario suspends election timers by setting the longest timeout, one minute, so keep restarting them.
    this.#postponing = setInterval(() => {
      if (cluster.tuning.timersHeld && monotonicMs() > this.#expiringUntilMs)
        this.#restart(cluster.servers, monotonicMs() + NEVER_MS);
    }, POSTPONE_INTERVAL_MS).unref();
  }

  async setHeld(held: boolean): Promise<void> {
    const cluster = this.#cluster;
    if (held === cluster.tuning.timersHeld) return;
    // Restart the timers so that each node's new timeout counts from now.
    this.#restart(cluster.servers, monotonicMs() + MAX_TIMEOUT_MS);
    await cluster.setTimersHeld(held);
  }

  /**
   * Makes the nodes' election timers expire together.
   *
   * @param afterMs delay until expiry at full speed; slow motion scales it
   * @throws ImpossibleFault if a node cannot start an election
   */
  async expire(nodes: readonly NodeId[], afterMs: number): Promise<void> {
    const cluster = this.#cluster;
    for (const node of nodes) requirePossible({ type: 'campaign', node }, ruledCluster(cluster));
    const { signal } = this.#ended;
    // Wait for messages in flight, such as a crashed leader's last heartbeat, which would reset the timers.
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
