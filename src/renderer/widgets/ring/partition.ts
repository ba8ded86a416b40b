import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import type { Action } from '../../../shared/cluster/action';
import { votersOf, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { sitesOf, type Site } from './sites';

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

export interface SiteCut {
  readonly site: Site;
  readonly action: Extract<Action, { type: 'partition' }>;
  /** Whether the voters that are up in the other sites are a majority. */
  readonly leavesMajority: boolean;
  /** For example "Leaves the other sites no majority: 2 of 5." */
  readonly about: string;
}

/** Returns, for each site, the partition between that site and all others. Empty without several sites. */
export function siteCuts(cluster: ClusterSnapshot): readonly SiteCut[] {
  const voters = votersOf(cluster);
  return sitesOf(cluster).map((site) => {
    const others = cluster.nodes.filter(({ id }) => !site.nodes.includes(id));
    const left = others.filter(({ id, process }) => voters.includes(id) && process !== 'crashed').length;
    const leavesMajority = left >= majorityOf(voters.length);
    return {
      site,
      action: { type: 'partition', groups: [others.map(({ id }) => id), [...site.nodes]] },
      leavesMajority,
      about: `Leaves the other sites ${leavesMajority ? 'a' : 'no'} majority: ${left} of ${voters.length}.`,
    };
  });
}
