import { ownValue } from '../basics/ownValue';
import * as z from 'zod/mini';
import { inSeries } from '../basics/format';
import { majorityOf, MAX_NODES, serverIds, type NodeId } from '../basics/ids';
import { medianOf } from './delayTail';
import { distributionSchema, type Distribution } from './distribution';
import { REGIONS } from './regions';
import { scaledDelay } from './scaledDelay';

/** This file derives each link's delay in a multi-site cluster from a table of round-trip times between sites. */

/** A site name. It may not contain the separators used in the text form of `places`. */
const siteSchema = z.string().check(
  z.regex(/^[^\s+@:=,][^+@:=,]{0,39}$/, {
    error: 'a site name must have 1 to 40 letters, digits and hyphens',
  }),
);

export function isSite(name: string): boolean {
  return siteSchema.safeParse(name).success;
}

const placesFields = z.strictObject({
  /** The site of each node, starting with node 1. The list repeats if there are more nodes than entries. */
  sites: z.array(siteSchema).check(z.minLength(2), z.maxLength(MAX_NODES)),
  /**
   * Round-trip times by pair of sites: `{ london: { paris: … } }`. One direction is enough; if both are given, each
   * applies to its own direction. Links within a site use the cluster's latency, unless the site is paired with itself.
   */
  roundTrips: z.record(siteSchema, z.record(siteSchema, distributionSchema)),
});
export type Places = z.infer<typeof placesFields>;

export const PAIRS_EXAMPLE = 'a+b+c@a:b=45,a:c=25,b:c=50';

export const placesSchema = placesFields.check((context) => {
  const missing = missingRoundTrip(context.value);
  if (missing === null) return;
  const [a, b] = missing;
  context.issues.push({
    code: 'custom',
    input: context.value,
    path: ['roundTrips'],
    message: `there is no round trip between ${a} and ${b}: specify one in ms for each pair, as in ${PAIRS_EXAMPLE}; round trips are built in for ${inSeries(REGIONS.map(({ site }) => site))}`,
  });
});

/** Returns the first pair of distinct sites that has no round-trip time, or null if the table is complete. */
function missingRoundTrip(places: Places): readonly [string, string] | null {
  return pairsOf(places.sites).find(([a, b]) => a !== b && roundTripOf(places, a, b) === null) ?? null;
}

/** Returns every unordered pair of sites, including each site paired with itself. */
export function pairsOf(sites: readonly string[]): (readonly [string, string])[] {
  const distinct = [...new Set(sites)];
  return distinct.flatMap((a, i) => distinct.slice(i).map((b) => [a, b] as const));
}

export type RoundTrip = readonly [a: string, b: string, delay: Distribution];

/** Builds the nested round-trip table from a list. Uses a Map, because a site may have a name such as `constructor`. */
export function tableOf(roundTrips: readonly RoundTrip[]): Places['roundTrips'] {
  const rows = new Map<string, [string, Distribution][]>();
  for (const [a, b, delay] of roundTrips) {
    const row = rows.get(a) ?? [];
    row.push([b, delay]);
    rows.set(a, row);
  }
  return Object.fromEntries(Array.from(rows, ([a, row]) => [a, Object.fromEntries(row)]));
}

/** Returns the round-trip time from site `a` to `b`, falling back to the reverse entry. Null if neither exists. */
export function roundTripOf(
  { roundTrips }: Pick<Places, 'roundTrips'>,
  a: string,
  b: string,
): Distribution | null {
  return ownValue(ownValue(roundTrips, a), b) ?? ownValue(ownValue(roundTrips, b), a) ?? null;
}

/** Returns the round trip of each direction between two sites, and within each site that has its own. */
export function roundTripsInUse(places: Places): RoundTrip[] {
  const sites = [...new Set(places.sites)];
  return sites.flatMap((a) =>
    sites.flatMap((b): RoundTrip[] => {
      const delay = roundTripOf(places, a, b);
      return delay === null ? [] : [[a, b, delay]];
    }),
  );
}

export function siteOf({ sites }: Pick<Places, 'sites'>, node: NodeId): string {
  return sites[(node - 1) % sites.length] ?? '';
}

/** Returns the site of each node. */
export function sitesOf(places: Pick<Places, 'sites'>, nodes: number): string[] {
  return serverIds(nodes).map((node) => siteOf(places, node));
}

export interface LinkedServers {
  readonly nodes: number;
  /** One-way delay of the links for which `places` gives no round trip, or of every link if `places` is not set. */
  readonly latency: Distribution;
  readonly places?: Places | null | undefined;
}

/** Trims the site list to at most `nodes` entries. Returns null for a single node, which has no links. */
export function placesFor(places: Places, nodes: number): Places | null {
  return nodes < 2 ? null : { ...places, sites: places.sites.slice(0, nodes) };
}

/** Returns the site assignment for a cluster of only the given nodes, renumbered from 1 in order. */
export function placesAmong(places: Places, nodes: readonly NodeId[]): Places | null {
  const sites = hasGaps(nodes) ? nodes.map((node) => siteOf(places, node)) : places.sites;
  return placesFor({ ...places, sites }, nodes.length);
}

/** The inverse of `placesAmong`: assigns the n-th site to the n-th element of `nodes`. */
export function placesAssignedTo(places: Places, nodes: readonly NodeId[]): Places {
  if (!hasGaps(nodes)) return places;
  const sites = serverIds(Math.max(...nodes)).map((id) =>
    siteOf(places, nodes.includes(id) ? nodes.indexOf(id) + 1 : id),
  );
  return { ...places, sites };
}

function hasGaps(nodes: readonly NodeId[]): boolean {
  return nodes.some((node, at) => node !== at + 1);
}

export const MORE_SITES_THAN_NODES = {
  error: 'there are more sites than nodes: specify at most one site per node',
  path: ['places', 'sites'],
};

export function hasNodeForEachSite({ nodes, places }: Pick<LinkedServers, 'nodes' | 'places'>): boolean {
  return !places || places.sites.length <= nodes;
}

/** Returns the one-way delay of a directed link: half the round trip between its sites, or else `latency`. */
export function linkDelay(
  { latency, places }: Pick<LinkedServers, 'latency' | 'places'>,
  from: NodeId,
  to: NodeId,
): Distribution {
  const roundTrip = places ? roundTripOf(places, siteOf(places, from), siteOf(places, to)) : null;
  return roundTrip === null ? latency : scaledDelay(roundTrip, 0.5);
}

/** Whether any link has the cluster's latency. With sites, only nodes in the same site can have such a link. */
export function hasLatencyLink({ nodes, places }: Pick<LinkedServers, 'nodes' | 'places'>): boolean {
  if (!places) return true;
  const sites = sitesOf(places, nodes);
  return sites.some((site, at) => sites.indexOf(site) < at && roundTripOf(places, site, site) === null);
}

export function pairsBetweenSites({ places }: Pick<LinkedServers, 'places'>): (readonly [string, string])[] {
  return pairsOf(places?.sites ?? []).filter(([a, b]) => a !== b);
}

/** Returns the pairs of different sites whose round trip never varies. */
export function constantPairs({ places }: Pick<LinkedServers, 'places'>): (readonly [string, string])[] {
  return places
    ? pairsBetweenSites({ places }).filter(([a, b]) => roundTripOf(places, a, b)?.kind === 'fixed')
    : [];
}

/**
 * Returns a copy with the latency and every round trip replaced.
 *
 * @param change receives each delay with the number of messages that it spans: 1 for the latency, 2 for a round trip
 */
export function withLinkDelays<T extends Pick<LinkedServers, 'latency' | 'places'>>(
  links: T,
  change: (delay: Distribution, messages: 1 | 2) => Distribution,
): T {
  const { latency, places } = links;
  const roundTrips = Object.entries(places?.roundTrips ?? {}).flatMap(([a, row]) =>
    Object.entries(row).map(([b, delay]): RoundTrip => [a, b, change(delay, 2)]),
  );
  return {
    ...links,
    latency: change(latency, 1),
    ...(places && { places: { ...places, roundTrips: tableOf(roundTrips) } }),
  };
}

/** Precomputes `valueOf` for every link's delay and returns a lookup function fast enough to call per message. */
export function linkTable<T>(
  servers: LinkedServers,
  valueOf: (delay: Distribution) => T,
): (from: NodeId, to: NodeId) => T {
  const { nodes, latency, places } = servers;
  const usual = valueOf(latency);
  if (!places) return () => usual;
  const ids = serverIds(nodes);
  const rows = ids.map((from) => ids.map((to) => valueOf(linkDelay(servers, from, to))));
  return (from, to) => rows[from - 1]?.[to - 1] ?? usual;
}

/** Returns the delays of all directed links by ascending median, or just `[latency]` if `places` is not set. */
export function linkDelays(servers: LinkedServers): readonly [Distribution, ...Distribution[]] {
  const { nodes, latency, places } = servers;
  if (!places) return [latency];
  const ids = serverIds(nodes);
  const [first = latency, ...others] = byMedian(
    ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => linkDelay(servers, from, to))),
  );
  return [first, ...others];
}

/** Servers of which some may be down. */
export type RunningServers = LinkedServers & { readonly down?: readonly NodeId[] | undefined };

/** Returns the nodes that are not down, or all nodes if that would leave fewer than `fewest`. */
export function runningNodes(
  { nodes, down = [] }: Pick<RunningServers, 'nodes' | 'down'>,
  fewest: number,
): NodeId[] {
  const running = serverIds(nodes).filter((node) => !down.includes(node));
  return running.length < fewest ? serverIds(nodes) : running;
}

/** Returns the link by which a node completes its nearest majority among the given nodes, or else its longest one. */
export function majorityLink(servers: LinkedServers, from: NodeId, among: readonly NodeId[]): Distribution {
  if (!servers.places) return servers.latency;
  const links = among.filter((to) => to !== from).map((to) => linkDelay(servers, from, to));
  return (
    byMedian(links)
      .slice(0, majorityOf(servers.nodes) - 1)
      .at(-1) ?? servers.latency
  );
}

/**
 * Returns the longest link that an election needs after any one node crashes: the link by which the best-placed
 * survivor completes its majority. Longer links matter only after further failures.
 */
export function decidingLink(servers: RunningServers): Distribution {
  if (!servers.places) return servers.latency;
  const running = runningNodes(servers, majorityOf(servers.nodes) + 1);
  if (running.length < 3) return slowestLink(servers);
  const at = linkTable(servers, (link) => ({ link, ms: medianOf(link) }));
  const afterCrashes = running.flatMap((crashed) => {
    const survivors = running.filter((node) => node !== crashed);
    const completing = survivors.flatMap((from) => {
      const links = survivors.filter((to) => to !== from).map((to) => at(from, to));
      return links.sort(byMs)[majorityOf(servers.nodes) - 2] ?? [];
    });
    return completing.sort(byMs).slice(0, 1);
  });
  return afterCrashes.sort(byMs).at(-1)?.link ?? servers.latency;
}

const byMs = (a: { readonly ms: number }, b: { readonly ms: number }): number => a.ms - b.ms;

function byMedian(links: readonly Distribution[]): Distribution[] {
  return links
    .map((link) => ({ link, ms: medianOf(link) }))
    .sort(byMs)
    .map(({ link }) => link);
}

/** Returns the delay of the middle link when links are sorted by median delay. */
export function typicalLink(servers: LinkedServers): Distribution {
  const delays = linkDelays(servers);
  return delays[Math.floor(delays.length / 2)] ?? delays[0];
}

export function slowestLink(servers: LinkedServers): Distribution {
  const delays = linkDelays(servers);
  return delays.at(-1) ?? delays[0];
}

export function hasEqualLinks(servers: LinkedServers): boolean {
  return medianOf(linkDelays(servers)[0]) === medianOf(slowestLink(servers));
}
