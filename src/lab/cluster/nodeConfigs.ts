import { randomBytes } from 'node:crypto';
import type { Hosting } from '../../shared/cluster/control/hosted';
import type { NodeConfig, Reporting, ToNode } from '../../shared/cluster/control/toNode';
import type { NodeId } from '../../shared/basics/ids';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { ClusterClock } from '../basics/clusterClock';
import { timerResolution } from '../../node/timerResolution';
import { derivedSeed } from '../basics/seeds';
import type { ClusterMembership } from './clusterMembership';
import type { Disks } from './disks';
import { mayDelayHeartbeats, type Idleness } from './idleness';
import type { Network } from './network';
import type { NodeHandle } from './nodeHandle';
import type { StrainGuard } from './strainGuard';
import type { Tuning } from './tuning';

interface ConfiguredCluster {
  readonly clock: ClusterClock;
  readonly hosting: Hosting | undefined;
  readonly membership: Pick<ClusterMembership, 'firstVotersOf'>;
  readonly settings: ClusterSettings;
  readonly tuning: Tuning;
  readonly disks: Disks;
  readonly network: Network;
  readonly traceEvery: number;
  readonly servers: readonly NodeId[];
  readonly guard: StrainGuard;
  readonly idleness: Pick<Idleness, 'isIdle'>;
}

export interface NodeConfigOptions {
  readonly seed: number;
  readonly reporting: Reporting;
}

/** The last cluster ID issued. IDs are consecutive, hence unique, because a shared process routes datagrams by them. */
let lastClusterId = randomBytes(4).readUInt32BE();

export class NodeConfigs {
  /** Overrides the reporting interval of `NodeConfigOptions.reporting`, ms. Null if there is no override. */
  reportEveryMs: number | null = null;
  readonly #cluster: ConfiguredCluster;
  readonly #options: NodeConfigOptions;
  readonly #key = randomBytes(32).toString('hex');
  /** The initial voters with which each node's log was started, by node. */
  readonly #voters = new Map<NodeId, readonly NodeId[]>();
  readonly #clusterId = (lastClusterId = (lastClusterId + 1) >>> 0);

  constructor(cluster: ConfiguredCluster, options: NodeConfigOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  config({ id, starts, port }: NodeHandle): NodeConfig {
    const { tuning, disks, network, traceEvery, clock, hosting } = this.#cluster;
    const { durability, blockingWrites } = this.#cluster.settings;
    return {
      id,
      servers: [...this.#firstServers(id, durability === 'memory')],
      clusterId: this.#clusterId,
      key: this.#key,
      // Each restart gets a new seed. Repeating the same random draws after each restart would bias the trials.
      seed: derivedSeed(this.#options.seed, id, starts),
      timing: tuning.timing(id),
      port: port ?? 0,
      durability,
      walPath: durability === 'memory' ? null : disks.logPath(id),
      persist: disks.delayOf(id),
      ...(blockingWrites && { blockingWrites }),
      links: network.rules(id),
      traceEvery,
      reporting: this.#options.reporting,
      ...(hosting && { stretch: clock.factor, absorbedMs: hosting.absorbedMs }),
    };
  }

  forgetDisk(id: NodeId): void {
    this.#voters.delete(id);
  }

  /** Returns the cluster's voters at the time the node's log was started. */
  #firstServers(id: NodeId, isNewLog: boolean): readonly NodeId[] {
    const known = isNewLog ? undefined : this.#voters.get(id);
    const servers = known ?? this.#cluster.membership.firstVotersOf(id);
    this.#voters.set(id, servers);
    return servers;
  }

  /** Returns the messages that update a node with every setting that may have changed since it was configured. */
  changesSince(id: NodeId): ToNode[] {
    const { tuning, disks, network, traceEvery } = this.#cluster;
    const applyAtMs = this.#cluster.clock.nowMs();
    return [
      { type: 'retune', applyAtMs, timing: tuning.timing(id) },
      { type: 'links', applyAtMs, links: network.rules(id) },
      { type: 'persist', delay: disks.delayOf(id) },
      this.blockingMessage(),
      { type: 'trace', every: traceEvery },
      ...(this.reportEveryMs === null
        ? []
        : [{ type: 'reportEvery', intervalMs: this.reportEveryMs } as const]),
      ...(this.#cluster.idleness.isIdle ? [this.idleMessage()] : []),
      ...(this.#cluster.guard.strain ? [{ type: 'hectic', isHectic: true } as const] : []),
    ];
  }

  blockingMessage(): ToNode {
    return { type: 'blockingWrites', isOn: this.#cluster.settings.blockingWrites === true };
  }

  idleMessage(): ToNode {
    const { isIdle } = this.#cluster.idleness;
    return { type: 'idle', isIdle, mayDelayHeartbeats: isIdle && this.#toleratesLateTimers };
  }

  get #toleratesLateTimers(): boolean {
    const { servers, tuning, network } = this.#cluster;
    const timings = servers.map((id) => tuning.timing(id));
    const links = servers.flatMap((id) => network.rules(id));
    return mayDelayHeartbeats(timings, links, timerResolution().tickMs);
  }
}
