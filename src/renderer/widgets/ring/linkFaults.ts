import type { LinkSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { NodeId } from '../../../shared/basics/ids';
import { conditionsInWords } from '../../../shared/cluster/linkConditions';
import { partitionOf, partsOf, type Partition } from '../../../shared/cluster/partition';

export function linkKey(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}

export function cutKeys(links: readonly LinkSnapshot[]): ReadonlySet<string> {
  return new Set(links.filter((link) => link.cut).map((link) => linkKey(link.from, link.to)));
}

/** Returns the nodes whose links to all other nodes are cut in both directions. */
export function isolatedNodes(
  nodes: readonly Pick<NodeSnapshot, 'id'>[],
  links: readonly LinkSnapshot[],
): ReadonlySet<NodeId> {
  return new Set(partsOf(groupsOf(nodes, links)).isolated);
}

/** Returns the sides of the live cluster's partition; see `partitionOf`. */
export function groupsOf(
  nodes: readonly Pick<NodeSnapshot, 'id'>[],
  links: readonly LinkSnapshot[],
): Partition {
  const ids = nodes.map(({ id }) => id);
  return partitionOf(links, ids);
}

/** Fault state of the link between nodes `a` and `b`, where `a` < `b`. */
export interface DrawnLink {
  readonly a: NodeId;
  readonly b: NodeId;
  readonly state: 'whole' | 'cut' | 'cutAtoB' | 'cutBtoA';
  /** Short description of the link's overridden conditions in either direction, or null if there are none. */
  readonly conditions: string | null;
}

export function drawnLinks(
  nodes: readonly Pick<NodeSnapshot, 'id'>[],
  links: readonly LinkSnapshot[],
): readonly DrawnLink[] {
  const cut = cutKeys(links);
  const own = new Map(
    links.flatMap(({ from, to, conditions }) =>
      conditions === null ? [] : [[linkKey(from, to), conditionsInWords(conditions)] as const],
    ),
  );
  return nodes.flatMap(({ id: a }, i) =>
    nodes.slice(i + 1).map(({ id: b }) => {
      const forth = cut.has(linkKey(a, b));
      const back = cut.has(linkKey(b, a));
      const conditions = [own.get(linkKey(a, b)), own.get(linkKey(b, a))];
      return {
        a,
        b,
        state: forth && back ? 'cut' : forth ? 'cutAtoB' : back ? 'cutBtoA' : 'whole',
        conditions: [...new Set(conditions.filter((text) => text !== undefined))].join(' · ') || null,
      } as const;
    }),
  );
}
