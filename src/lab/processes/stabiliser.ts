import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { longestTimeoutMs } from '../../shared/cluster/nodeTimeouts';
import { allEnded } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';
import { ruledCluster } from '../faults/actions';
import { addNode } from '../faults/memberActions';
import { crash, restart, resume } from '../faults/processActions';
import { whyImpossible } from '../faults/rules';
import type { Leadership } from '../trial/leadershipTracker';
import { StabilityCheck } from './stabilityCheck';
import { untilFound } from './waiting';

/** Number of maximum election timeouts to wait for a leader, plus `PATIENCE_MS`, before forcing a node to campaign. */
const PATIENCE_TIMEOUTS = 4;
const PATIENCE_MS = 1_000;
/** Attempts to force an election before restarting all nodes, and again before giving up on the cluster. */
const ROUNDS = 5;
/** Restarts of all nodes if other clusters may be to blame. The first to rest can return before those are down. */
const MOST_RESTARTS = 3;

/**
 * Holds a cluster back while its nodes are down for a restart.
 *
 * @returns whether other clusters may be to blame, so that a further restart can help
 */
export type Rest = () => Promise<boolean>;

export class Stabiliser {
  readonly #cluster: Cluster;
  readonly #nodes: readonly NodeId[];
  readonly #leader: NodeId | null;
  readonly #rest: Rest | undefined;

  /** @param leader the node that must lead, or null to accept any elected leader */
  constructor(cluster: Cluster, nodes: readonly NodeId[], leader: NodeId | null = null, rest?: Rest) {
    this.#cluster = cluster;
    this.#nodes = nodes;
    this.#leader = leader;
    this.#rest = rest;
  }

  /**
   * Waits until the cluster is stable. If it does not stabilise by itself, forces the node with the longest log to
   * campaign and, as a last resort, restarts all nodes.
   *
   * @throws LabError `node-failed` if the cluster still does not stabilise
   * @throws the signal's reason if it aborts
   */
  async stabilise(signal: AbortSignal): Promise<Leadership> {
    await this.restore(signal);
    const leadership = (await this.#wait(signal)) ?? (await this.#restartAll(signal, MOST_RESTARTS));
    if (leadership !== null) return leadership;
    throw new LabError(
      'node-failed',
      'The cluster did not stabilise, even after all its nodes were restarted: heal its links, lower the loss or the load, or choose a longer election timeout.',
    );
  }

  /** Brings back crashed, paused and removed nodes, then has the leader send an immediate heartbeat. */
  async restore(signal = new AbortController().signal): Promise<void> {
    await this.revive(signal);
    const { leader } = this.#cluster.members;
    if (leader !== null) this.#cluster.members.send(leader, { type: 'heartbeat' });
  }

  /**
   * Restarts, resumes or re-adds the participating nodes as needed.
   * @throws LabError `not-leader` if no leader can complete the membership changes
   */
  async revive(signal: AbortSignal): Promise<void> {
    const { servers } = this.#cluster;
    const isPresent = (id: NodeId): boolean => servers.includes(id);
    await allEnded(
      this.#nodes.filter(isPresent).map(async (id) => {
        const { process } = this.#cluster.members.require(id);
        if (process === 'paused') resume(this.#cluster, id);
        else if (process === 'crashed') await restart(this.#cluster, id);
      }),
    );
    await this.#addRemoved(signal);
  }

  /** Re-adds removed nodes. Waits for pending membership changes first, since they may remove another node. */
  async #addRemoved(signal: AbortSignal): Promise<void> {
    const cluster = this.#cluster;
    const next = (): NodeId | 'none' | null => {
      if (cluster.membership.pending.size > 0) return null;
      const node = this.#nodes.find((id) => !cluster.servers.includes(id));
      if (node === undefined) return 'none';
      return whyImpossible({ type: 'add', node }, ruledCluster(cluster)) === null ? node : null;
    };
    for (let round = 0; round < ROUNDS;) {
      const node = await untilFound(cluster, next, this.#cluster.clock.nowMs() + this.#patienceMs, signal);
      if (node === 'none') return;
      if (node !== null) await addNode(cluster, node);
      else {
        this.#help();
        round += 1;
      }
    }
    throw new LabError(
      'not-leader',
      'The nodes that a trial removed cannot be added again, because no leader reaches a majority: lower the loss, or choose a longer election timeout.',
    );
  }

  /** Waits, for a limited time, until all re-added nodes have been promoted to voters. */
  async untilAllVote(): Promise<void> {
    const { membership } = this.#cluster;
    await untilFound(
      this.#cluster,
      () => this.#nodes.every((id) => membership.voters.includes(id)) || null,
      this.#cluster.clock.nowMs() + this.#patienceMs,
      new AbortController().signal,
    );
  }

  get #patienceMs(): number {
    const { settings, tuning } = this.#cluster;
    return PATIENCE_MS + PATIENCE_TIMEOUTS * longestTimeoutMs(settings, tuning.candidateRange);
  }

  async #wait(signal: AbortSignal): Promise<Leadership | null> {
    const check = new StabilityCheck(this.#cluster, this.#nodes);
    for (let round = 0; round < ROUNDS; round += 1) {
      const found = await untilFound(
        this.#cluster,
        () =>
          this.#nodes.some((id) => this.#cluster.members.hasDied(id))
            ? 'died'
            : this.#unlessHandedOver(check.leadership(this.#cluster.clock.nowMs())),
        this.#cluster.clock.nowMs() + this.#patienceMs,
        signal,
      );
      if (found === 'died') await this.restore(signal);
      else if (found === null) this.#help();
      else return found;
    }
    return null;
  }

  /** Returns `leadership`, unless a different node must lead: then requests a leadership transfer and returns null. */
  #unlessHandedOver(leadership: Leadership | null): Leadership | null {
    if (leadership === null || this.#leader === null || leadership.leader === this.#leader) return leadership;
    this.#cluster.members.send(leadership.leader, { type: 'transfer', target: this.#leader });
    return null;
  }

  /** Asks the leader for a heartbeat or, without a leader, asks the node with the longest log to campaign. */
  #help(): void {
    const { leader } = this.#cluster.members;
    if (leader !== null && this.#nodes.includes(leader)) {
      this.#cluster.members.send(leader, { type: 'heartbeat' });
      return;
    }
    const running = this.#nodes.filter((id) => this.#cluster.members.runs(id));
    const best = running.toSorted((a, b) => this.#logIndex(b) - this.#logIndex(a))[0];
    if (best !== undefined) this.#cluster.members.send(best, { type: 'campaign' });
  }

  #logIndex(id: NodeId): number {
    return this.#cluster.members.require(id).status.lastLogIndex;
  }

  async #restartAll(signal: AbortSignal, mostTimes: number): Promise<Leadership | null> {
    this.#cluster.events.report({
      kind: 'warning',
      node: null,
      text: `The cluster did not stabilise: restarting ${this.#nodes.map(nodeLetter).join(', ')}`,
      marker: 'restart all',
    });
    await Promise.all(
      this.#nodes.map(async (id) => {
        if (this.#cluster.members.require(id).process !== 'crashed') await crash(this.#cluster, id);
      }),
    );
    const mayRepeat = (await this.#rest?.()) === true && mostTimes > 1;
    await this.restore(signal);
    return (await this.#wait(signal)) ?? (mayRepeat ? await this.#restartAll(signal, mostTimes - 1) : null);
  }
}
