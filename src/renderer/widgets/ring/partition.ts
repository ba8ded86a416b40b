import { majorityOf, nodeLetter, type NodeId } from '../../../shared/basics/ids';

/** Indexes of the sides in the partition dialog, which allows at most three. */
export const SIDES = [0, 1, 2] as const;
export type Side = (typeof SIDES)[number];

export type Sides = ReadonlyMap<NodeId, Side>;

/** Assigns each group of connected nodes to a side, in order. Groups beyond the third join the third side. */
export function sidesOf(groups: readonly (readonly NodeId[])[]): Sides {
  return new Map(groups.flatMap((group, i) => group.map((id) => [id, SIDES[i] ?? 2] as const)));
}

export function membersOf(sides: Sides, side: Side): readonly NodeId[] {
  return [...sides]
    .filter(([, its]) => its === side)
    .map(([id]) => id)
    .sort((a, b) => a - b);
}

export function moved(sides: Sides, node: NodeId, side: Side): Sides {
  return new Map(sides).set(node, side);
}

/** Returns the side to the right (1) or left (-1), or the same side if there is none in that direction. */
export function neighbour(side: Side, step: 1 | -1): Side {
  return SIDES[side + step] ?? side;
}

/**
 * Describes whether one side of a partition has a majority, e.g. "can elect a leader: 3 of 5". '' for an empty side.
 */
export function prospects(members: readonly NodeId[], servers: number): string {
  if (members.length === 0) return '';
  return members.length >= majorityOf(servers)
    ? `can elect a leader: ${members.length} of ${servers}`
    : `no majority: ${members.length} of ${servers}`;
}

/** Converts sides to the node groups of a `partition` action. A single group heals any partition. */
export function groupsFrom(sides: Sides): NodeId[][] {
  return SIDES.map((side) => [...membersOf(sides, side)]).filter((group) => group.length > 0);
}

/** Formats a partition, e.g. "A C | B D E". */
export function inWords(sides: Sides): string {
  return groupsFrom(sides)
    .map((group) => group.map(nodeLetter).join(' '))
    .join(' | ');
}
