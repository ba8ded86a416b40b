import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { NodeId } from '../../../shared/basics/ids';
import type { Place } from './layout';
import { describeNode, hasLostElection, nodeState, votesOf, type NodeState } from './nodeLook';

/** A node's position and display state, as props for `RingNode`. */
export interface DrawnNode extends Place {
  readonly state: NodeState;
  readonly lostElection: boolean;
  readonly isolated: boolean;
  readonly slowDisk: boolean;
  readonly term: number;
  readonly commitIndex: number;
  /** Comma-separated ids of the nodes that have granted their vote, or null if this node is not a candidate. */
  readonly votes: string | null;
  readonly description: string;
}

export function ringNodes(
  cluster: ClusterSnapshot,
  places: readonly Place[],
  isolated: ReadonlySet<NodeId>,
): readonly DrawnNode[] {
  const snapshots = new Map(cluster.nodes.map((node) => [node.id, node]));
  return places.flatMap((place) => {
    const node = snapshots.get(place.id);
    if (node === undefined) return [];
    return [
      {
        ...place,
        state: nodeState(node, cluster.leader),
        lostElection: hasLostElection(node),
        isolated: isolated.has(node.id),
        slowDisk: node.ownPersist !== null,
        term: node.currentTerm,
        commitIndex: node.commitIndex,
        votes: votesOf(node, cluster)?.granted.join() ?? null,
        description: describeNode(node, cluster, isolated.has(node.id)),
      },
    ];
  });
}
