import * as z from 'zod/mini';
import { inSeries } from '../basics/format';
import { MAX_NODES, serverIds, type NodeId } from '../basics/ids';
import { medianOf } from './delayTail';
import { distributionSchema, formatDistribution, type Distribution } from './distribution';
import { REGIONS } from './regions';
import { scaledDelay } from './scaledDelay';

/** Servers in several sites, with a table of round trips: each link's delay follows from it. */

/** Without the characters that separate sites in text. */
const siteSchema = z.string().check(
  z.regex(/^[^\s+@:=,][^+@:=,]{0,39}$/, {
    error: 'a site name must have 1 to 40 letters, digits and hyphens',
  }),
);

export function isSite(name: string): boolean {
  return siteSchema.safeParse(name).success;
}

const placesFields = z.strictObject({
  /** The site of each node, node 1 first. With more nodes than sites the list begins anew. */
  sites: z.array(siteSchema).check(z.minLength(2), z.maxLength(MAX_NODES)),
  /**
   * Round trips by the names of two sites: `{ london: { paris: … } }`. One direction is enough; where both are there,
   * each is of its own. Servers of one site have the cluster's latency, unless their site is here with itself.
   */
  roundTrips: z.record(siteSchema, z.record(siteSchema, distributionSchema)),
});
export type Places = z.infer<typeof placesFields>;

export const placesSchema = placesFields.check((context) => {
  const missing = missingRoundTrip(context.value);
  if (missing === null) return;
  const [a, b] = missing;
  context.issues.push({
    code: 'custom',
    input: context.value,
    path: ['roundTrips'],
    message: `there is no round trip between ${a} and ${b}: specify one in ms; round trips are built in for ${inSeries(REGIONS.map(({ site }) => site))}`,
  });
});

/** The first two sites that no round trip connects. */
function missingRoundTrip(places: Places): readonly [string, string] | null {
  return pairsOf(places.sites).find(([a, b]) => a !== b && roundTripOf(places, a, b) === null) ?? null;
}

/** Every two of the sites, and every site with itself, once each. */
export function pairsOf(sites: readonly string[]): (readonly [string, string])[] {
  const distinct = [...new Set(sites)];
  return distinct.flatMap((a, i) => distinct.slice(i).map((b) => [a, b] as const));
}

export type RoundTrip = readonly [a: string, b: string, delay: Distribution];

/** Sites may have any name, such as `constructor`: only own fields count, here and below. */
export function tableOf(roundTrips: readonly RoundTrip[]): Places['roundTrips'] {
  const rows = new Map<string, [string, Distribution][]>();
  for (const [a, b, delay] of roundTrips) {
    const row = rows.get(a) ?? [];
    row.push([b, delay]);
    rows.set(a, row);
  }
  return Object.fromEntries(Array.from(rows, ([a, row]) => [a, Object.fromEntries(row)]));
}

/** From `a` to `b` and back; null where the table has none. */
export function roundTripOf(
  { roundTrips }: Pick<Places, 'roundTrips'>,
  a: string,
  b: string,
): Distribution | null {
  return ownValue(ownValue(roundTrips, a), b) ?? ownValue(ownValue(roundTrips, b), a) ?? null;
}

function ownValue<T>(record: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  return record !== undefined && Object.hasOwn(record, name) ? record[name] : undefined;
}

/** Where a node is. */
export function siteOf({ sites }: Pick<Places, 'sites'>, node: NodeId): string {
  return sites[(node - 1) % sites.length] ?? '';
}

/** What decides the delays of a cluster's links. */
export interface LinkedServers {
  readonly nodes: number;
  /** One way, of links within a site; without places, of every link. */
  readonly latency: Distribution;
  readonly places?: Places | null | undefined;
}

/** For so many nodes: sites that would have none are left out. Null for a single node, which has no links. */
export function placesFor(places: Places, nodes: number): Places | null {
  return nodes < 2 ? null : { ...places, sites: places.sites.slice(0, nodes) };
}

/** The places of a cluster of only these nodes, numbered from 1 in their order. */
export function placesAmong(places: Places, nodes: readonly NodeId[]): Places | null {
  const sites = hasGaps(nodes) ? nodes.map((node) => siteOf(places, node)) : places.sites;
  return placesFor({ ...places, sites }, nodes.length);
}

/** The inverse of `placesAmong`: the n-th of these nodes gets the n-th site. */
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

/** The one-way delay of a directed link: half of the sites' round trip. */
export function linkDelay(
  { latency, places }: Pick<LinkedServers, 'latency' | 'places'>,
  from: NodeId,
  to: NodeId,
): Distribution {
  const roundTrip = places ? roundTripOf(places, siteOf(places, from), siteOf(places, to)) : null;
  return roundTrip === null ? latency : scaledDelay(roundTrip, 0.5);
}

/** What follows from each link's delay, for clusters whose links are looked up for every message. */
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

/** The delays of all directed links, the shortest median first; without places, the one that all have. */
export function linkDelays(servers: LinkedServers): readonly [Distribution, ...Distribution[]] {
  const { nodes, latency, places } = servers;
  if (!places) return [latency];
  const ids = serverIds(nodes);
  const [first = latency, ...others] = ids
    .flatMap((from) => ids.filter((to) => to !== from).map((to) => linkDelay(servers, from, to)))
    .toSorted((a, b) => medianOf(a) - medianOf(b));
  return [first, ...others];
}

/** Each delay of a link that varies from message to message, once; of those that do not, the longest. */
export function distinctLinkDelays(servers: LinkedServers): readonly Distribution[] {
  const byKind = linkDelays(servers).map((delay) => {
    const key = delay.kind === 'fixed' ? delay.kind : formatDistribution(delay);
    return [key, delay] as const;
  });
  return [...new Map(byKind).values()];
}

/** The delay of the link in the middle, by their medians. */
export function typicalLink(servers: LinkedServers): Distribution {
  const delays = linkDelays(servers);
  return delays[Math.floor(delays.length / 2)] ?? delays[0];
}

export function slowestLink(servers: LinkedServers): Distribution {
  const delays = linkDelays(servers);
  return delays.at(-1) ?? delays[0];
}

/** Do all links have the same delay? */
export function hasEqualLinks(servers: LinkedServers): boolean {
  return medianOf(linkDelays(servers)[0]) === medianOf(slowestLink(servers));
}
