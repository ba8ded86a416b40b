import { nodeLetter, type NodeId } from '../basics/ids';

/** The sides of a partition. Each lists its nodes. */
export type Partition = readonly (readonly NodeId[])[];

interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut?: boolean | undefined;
}

/** Splits nodes into groups between which every link is cut in both directions. One group means no partition. */
export function partitionOf(links: readonly Link[], nodes: readonly NodeId[]): Partition {
  const cuts = new Set(links.filter(({ cut }) => cut).map(({ from, to }) => `${from}>${to}`));
  const sides: NodeId[][] = [];
  for (const first of nodes) {
    if (sides.some((side) => side.includes(first))) continue;
    const side = new Set([first]);
    for (const a of side) {
      for (const b of nodes) if (!cuts.has(`${a}>${b}`) || !cuts.has(`${b}>${a}`)) side.add(b);
    }
    sides.push(nodes.filter((node) => side.has(node)));
  }
  return sides;
}

/** Returns the nodes that are alone on a side, and the other sides if there are several, in the order of the nodes. */
export function partsOf(partition: Partition): { isolated: readonly NodeId[]; sides: Partition } {
  if (partition.length < 2) return { isolated: [], sides: [] };
  const ordered = partition.map((side) => side.toSorted((a, b) => a - b)).sort(([a = 0], [b = 0]) => a - b);
  const sides = ordered.filter((side) => side.length > 1);
  return {
    isolated: ordered.filter((side) => side.length === 1).flat(),
    sides: sides.length > 1 ? sides : [],
  };
}

/**
 * Describes a partition: "partition AB / CDE", "A isolated" or "A isolated, partition BC / DE"; '' for a single side.
 * The CSV files of runs contain this form.
 */
export function partitionInWords(partition: Partition): string {
  const { isolated, sides } = partsOf(partition);
  const letters = sides.map((side) => side.map(nodeLetter).join('')).join(' / ');
  return [
    ...isolated.map((node) => `${nodeLetter(node)} isolated`),
    ...(sides.length === 0 ? [] : [`partition ${letters}`]),
  ].join(', ');
}

/** Completes the groups of a `partition` action with the side of the nodes that they leave out. */
export function withRest(groups: Partition, nodes: readonly NodeId[]): Partition {
  const named = new Set(groups.flat());
  return [...groups, nodes.filter((node) => !named.has(node))].filter((side) => side.length > 0);
}
