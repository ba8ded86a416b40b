import { unreachable } from '../../shared/basics/errors';
import type { NodeId } from '../../shared/basics/ids';
import type { ProcessState } from '../../shared/cluster/clusterSnapshot';
import type { Durability } from '../../shared/cluster/settings';
import type { Distribution } from '../../shared/delays/distribution';
import type { RestoredState } from '../../node/raft/types';
import { ClusterMembership, type MembershipChange } from '../cluster/clusterMembership';
import { linksAfter, withNewcomer } from '../cluster/linkFaults';
import type { ResolvedFault } from '../faults/resolveTargets';
import { requirePossible, type RuledCluster } from '../faults/rules';
import type { VirtualCluster } from './virtualCluster';

/** Interval at which the leader is polled during a membership change, ms. */
const ASK_EVERY_MS = 1;
const EMPTY_DISK: RestoredState = { currentTerm: 0, votedFor: null, entries: [] };

/** The owner of a virtual cluster's processes: a simulated trial or a scenario. */
export interface VirtualHost {
  readonly cluster: VirtualCluster;
  readonly servers: readonly NodeId[];
  readonly durability: Durability;
  /**
   * Starts a node's process.
   *
   * @param disk the node's durable state, or undefined if it has not run yet
   * @param servers the voters at the start of its log
   */
  start(node: NodeId, disk: RestoredState | undefined, servers: readonly NodeId[]): void;
  /** Sets the delay of a node's durable writes. @param delay null restores the initial delay */
  setPersist(node: NodeId, delay: Distribution | null): void;
  ended(node: NodeId): void;
  /** Called when the membership has changed, some time after the fault that requested the change. */
  membershipChanged?(): void;
}

/** Applies faults to a virtual cluster, as lab/faults does to real nodes. */
export class VirtualFaults implements RuledCluster {
  readonly membership: ClusterMembership;
  servers: readonly NodeId[];
  readonly lastId: NodeId;
  readonly #host: VirtualHost;
  #followsMembership = false;

  constructor(host: VirtualHost) {
    this.#host = host;
    this.servers = host.servers;
    this.lastId = host.servers.length;
    this.membership = new ClusterMembership(host.servers);
  }

  get leader(): NodeId | null {
    return this.#host.cluster.leader;
  }

  get links(): RuledCluster['links'] {
    return this.#host.cluster.faults;
  }

  readonly processOf = (node: NodeId): ProcessState => {
    const { cluster } = this.#host;
    if (cluster.core(node) === null) return 'crashed';
    return cluster.isPaused(node) ? 'paused' : 'running';
  };

  /** @throws ImpossibleFault if the fault cannot be applied in the cluster's current state */
  perform(fault: ResolvedFault): void {
    requirePossible(fault, this);
    const { cluster } = this.#host;
    switch (fault.type) {
      case 'crash':
        this.#end(fault.node);
        return;
      case 'restart':
        this.#start(fault.node);
        return;
      case 'pause':
        cluster.pause(fault.node);
        return;
      case 'resume':
        cluster.resume(fault.node);
        return;
      case 'campaign':
        cluster.step(fault.node, { type: 'campaign' });
        return;
      case 'transfer':
        cluster.step(this.leader ?? fault.to, { type: 'transferLeadership', target: fault.to });
        return;
      case 'slowDisk':
        this.#host.setPersist(fault.node, fault.delay);
        return;
      case 'add':
        this.servers = [...this.servers, fault.node].sort((a, b) => a - b);
        cluster.setFaults(withNewcomer(this.links, fault.node, this.membership.voters));
        this.#start(fault.node);
        this.#change(fault.node, 'add');
        return;
      case 'remove':
        this.#change(fault.node, 'remove');
        return;
      case 'isolate':
      case 'rejoin':
      case 'partition':
      case 'cut':
      case 'mend':
      case 'heal':
        cluster.setFaults(linksAfter(this.links, fault, this.servers));
        return;
      default:
        unreachable(fault);
    }
  }

  #start(node: NodeId): void {
    const host = this.#host;
    if (host.durability === 'memory') host.start(node, EMPTY_DISK, this.membership.firstVotersOf(node));
    else host.start(node, host.cluster.diskOf(node), host.servers);
  }

  #end(node: NodeId): void {
    this.#host.cluster.crash(node);
    this.#host.ended(node);
  }

  #change(node: NodeId, change: MembershipChange): void {
    this.membership.begin(node, change);
    if (!this.#followsMembership) this.#followMembership();
  }

  /** Polls the leader, re-proposing pending membership changes, until all are committed and all learners promoted. */
  #followMembership(): void {
    const { cluster } = this.#host;
    const { membership, leader } = this;
    const { revision } = membership;
    const core = leader === null ? null : cluster.core(leader);
    if (core !== null) {
      const terms = this.servers.map((node) => cluster.termOf(node));
      const told = { ...core.configuration, committed: core.isConfigurationCommitted };
      membership.take(told, core.currentTerm, Math.max(...terms));
    }
    for (const [server, type] of membership.pending) {
      if (!membership.isCommitted(server, type)) {
        if (leader !== null) cluster.step(leader, { type: 'changeServers', change: { type, server } });
      } else if (type === 'add') membership.end(server);
      else if (leader !== server) this.#removed(server);
    }
    if (membership.revision !== revision) this.#host.membershipChanged?.();
    this.#followsMembership = membership.pending.size > 0 || membership.voters.length < this.servers.length;
    if (!this.#followsMembership) return;
    cluster.plan(cluster.nowMs + ASK_EVERY_MS, () => {
      this.#followMembership();
    });
  }

  #removed(node: NodeId): void {
    this.servers = this.servers.filter((other) => other !== node);
    this.membership.end(node);
    if (this.processOf(node) !== 'crashed') this.#end(node);
  }
}
