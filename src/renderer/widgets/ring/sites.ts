import { charactersOf } from '../../../shared/basics/characters';
import type { NodeId } from '../../../shared/basics/ids';
import { settingsById, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { medianOf } from '../../../shared/delays/delayTail';
import { linkDelay, siteOf } from '../../../shared/delays/places';

export interface Site {
  readonly name: string;
  readonly nodes: readonly NodeId[];
}

export interface SitePair {
  readonly a: string;
  readonly b: string;
  /** The sum of the median delays of both directions. */
  readonly roundTripMs: number;
}

type Cluster = Pick<ClusterSnapshot, 'settings' | 'placesById' | 'nodes'>;

/** Returns the live cluster's sites in the order of their first nodes. Empty if all nodes are in one site. */
export function sitesOf(cluster: Cluster): readonly Site[] {
  const { places } = settingsById(cluster);
  if (!places) return [];
  const ids = cluster.nodes.map(({ id }) => id);
  const names = [...new Set(ids.map((id) => siteOf(places, id)))];
  if (names.length < 2) return [];
  return names.map((name) => ({ name, nodes: ids.filter((id) => siteOf(places, id) === name) }));
}

export function pairsBetween(
  sites: readonly Site[],
  links: Parameters<typeof linkDelay>[0],
): readonly SitePair[] {
  const oneWayMs = (from: Site, to: Site): number =>
    medianOf(linkDelay(links, from.nodes[0] ?? 1, to.nodes[0] ?? 1));
  return sites.flatMap((a, at) =>
    sites.slice(at + 1).map((b) => ({ a: a.name, b: b.name, roundTripMs: oneWayMs(a, b) + oneWayMs(b, a) })),
  );
}

/** Shortens a name in the middle, because the names of sites often differ only at the end. */
export function shortName(name: string, length = 20): string {
  const characters = charactersOf(name);
  if (characters.length <= length) return name;
  const end = Math.floor(length / 3);
  return `${characters.slice(0, length - end - 1).join('')}…${characters.slice(-end).join('')}`;
}
