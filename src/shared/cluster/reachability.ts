import type { NodeId } from '../basics/ids';
import type { ClusterSnapshot } from './clusterSnapshot';

/** Returns a predicate for whether two nodes are running and connected both ways (for a node and itself, running). */
export function connectivityOf({
  nodes,
  links,
  settings,
}: Pick<ClusterSnapshot, 'nodes' | 'links' | 'settings'>): (a: NodeId, b: NodeId) => boolean {
  const running = new Set(nodes.filter(({ process }) => process === 'running').map(({ id }) => id));
  const losses = new Map(
    links.map(({ from, to, cut, conditions }) => [`${from}>${to}`, cut ? 1 : conditions?.loss]),
  );
  const passes = (from: NodeId, to: NodeId): boolean => (losses.get(`${from}>${to}`) ?? settings.loss) < 1;
  return (a, b) => running.has(a) && running.has(b) && (a === b || (passes(a, b) && passes(b, a)));
}
