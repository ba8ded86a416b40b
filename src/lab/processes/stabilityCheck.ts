import type { NodeId } from '../../shared/basics/ids';
import type { Cluster } from '../cluster/cluster';
import type { Leadership } from '../trial/leadershipTracker';

/**
 * Decides when a trial can begin: all nodes follow one leader, waiting commands have been answered, and all logs have
 * caught up with the leader's, so that the next election depends on time and not on logs.
 */
export class StabilityCheck {
  readonly #cluster: Cluster;
  readonly #nodes: readonly NodeId[];
  /** The leader that all nodes follow, with the time and its last log index when that began. Null if there is none. */
  #followed: (Leadership & { readonly logIndex: number; readonly sinceMs: number }) | null = null;

  constructor(cluster: Cluster, nodes: readonly NodeId[]) {
    this.#cluster = cluster;
    this.#nodes = nodes;
  }

  /** Returns the leader and term if the nodes' latest reports show a stable cluster, or null otherwise. */
  leadership(nowMs: number): Leadership | null {
    const { leader } = this.#cluster.members;
    if (leader === null || !this.#nodes.includes(leader)) return this.#notFollowed();
    const { currentTerm: term, lastLogIndex } = this.#cluster.members.require(leader).status;
    if (!this.#nodes.every((id) => this.#follows(id, leader, term))) return this.#notFollowed();
    if (this.#followed?.leader !== leader || this.#followed.term !== term) {
      this.#followed = { leader, term, logIndex: lastLogIndex, sinceMs: nowMs };
    }
    const { logIndex, sinceMs } = this.#followed;
    // Compare commit indexes: committed entries are identical everywhere, but logs of equal length may differ.
    const caughtUp = this.#nodes.every(
      (id) => this.#cluster.members.require(id).status.commitIndex >= logIndex,
    );
    const oldestOpenMs = this.#cluster.workload.oldestOpenMs;
    const answered = oldestOpenMs === null || oldestOpenMs >= sinceMs;
    return caughtUp && answered ? { leader, term } : null;
  }

  #follows(id: NodeId, leader: NodeId, term: number): boolean {
    const { process, status } = this.#cluster.members.require(id);
    if (!this.#cluster.membership.voters.includes(id)) return false;
    if (process !== 'running' || status.currentTerm !== term || status.leader !== leader) return false;
    return id === leader || status.role === 'follower';
  }

  #notFollowed(): null {
    this.#followed = null;
    return null;
  }
}
