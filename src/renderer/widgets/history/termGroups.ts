import type { NodeId } from '../../../shared/basics/ids';
import type { Point } from '../../../shared/figures/svg';
import type { NodeSeries } from '../../state/cluster/section';

/** Maximum number of nodes drawn with a line each. With more, the offset lines would merge into one band. */
export const MOST_APART = 9;

/** Sampling interval. Samples fall on multiples of it, so that they do not shift as the chart scrolls. */
const STEP_MS = 250;

export interface GroupLine {
  /** The only node with this term, or null if the line represents two or more nodes. */
  readonly node: NodeId | null;
  readonly points: readonly Point[];
}

/**
 * Merges the term histories of many nodes into few lines: one per term shared by several nodes, and one per node while
 * no other node has its term. `x` is seconds relative to `toMs`.
 */
export function termGroups(
  nodes: ReadonlyMap<NodeId, NodeSeries>,
  fromMs: number,
  toMs: number,
): readonly GroupLine[] {
  const first = Math.ceil(fromMs / STEP_MS);
  const moments = Array.from({ length: Math.ceil(toMs / STEP_MS) - first }, (_, i) => (first + i) * STEP_MS);
  const groups = [...moments, toMs].map((timeMs) => ({
    x: (timeMs - toMs) / 1000,
    ...groupsAt(nodes, timeMs),
  }));
  const most = Math.max(...groups.map(({ shared }) => shared.length));
  const alone = new Set(groups.flatMap((group) => [...group.alone.keys()]));
  return [
    ...Array.from({ length: most }, (_, rank) => ({
      node: null,
      points: groups.map(({ x, shared }) => ({ x, y: shared[rank] ?? NaN })),
    })),
    ...[...alone].map((node) => ({
      node,
      points: groups.map((group) => ({ x: group.x, y: group.alone.get(node) ?? NaN })),
    })),
  ];
}

/**
 * Groups the nodes' terms at `timeMs` into those shared by several nodes (highest first) and those of a single node.
 */
function groupsAt(
  nodes: ReadonlyMap<NodeId, NodeSeries>,
  timeMs: number,
): { readonly shared: readonly number[]; readonly alone: ReadonlyMap<NodeId, number> } {
  const shared = new Set<number>();
  const holders = new Map<number, NodeId>();
  for (const [id, { term }] of nodes) {
    const value = term.at(timeMs);
    if (value === null) continue;
    if (holders.has(value)) shared.add(value);
    else holders.set(value, id);
  }
  const single = [...holders].filter(([value]) => !shared.has(value));
  return {
    shared: [...shared].sort((a, b) => b - a),
    alone: new Map(single.map(([value, id]) => [id, value])),
  };
}
