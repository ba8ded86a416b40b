import type { NodeId } from '../../shared/basics/ids';
import type { Cluster } from '../cluster/cluster';

/**
 * Returns the leader whose loss the next fault would begin. Null if there is no leader, or if an earlier fault still
 * cuts the leader off, because the downtime counts from that earlier fault. Call before applying the fault.
 */
export function leaderAtStake(cluster: Cluster): NodeId | null {
  const { leader } = cluster.members;
  return leader !== null && cluster.elections.isLost(leader) && !cluster.reachesMajority(leader)
    ? null
    : leader;
}
