import type { NodeId } from '../basics/ids';
import type { ClusterSnapshot } from './clusterSnapshot';

/** Returns the nodes that must hear from a new leader for the downtime to end: the running ones that it can reach. */
export function followersOf({ nodes, links }: ClusterSnapshot, leader: NodeId): NodeId[] {
  const isCutOff = (id: NodeId) =>
    links.some(
      ({ from, to, cut, conditions }) => from === leader && to === id && (cut || conditions?.loss === 1),
    );
  return nodes
    .filter(({ id, process }) => id !== leader && process === 'running' && !isCutOff(id))
    .map(({ id }) => id);
}
