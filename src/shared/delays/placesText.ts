import { MAX_NODES } from '../basics/ids';
import { LabError } from '../basics/errors';
import { isRecord } from '../basics/isRecord';
import { medianOf, p99Of } from './delayTail';
import { delayInShort, delayInWords } from './delayWords';
import { distributionLabel, formatDistribution, parseDistribution, type Distribution } from './distribution';
import {
  isSite,
  PAIRS_EXAMPLE,
  pairsOf,
  roundTripOf,
  tableOf,
  type LinkedServers,
  type Places,
  type RoundTrip,
} from './places';
import { knownRoundTripMs } from './regions';

/** This file parses and formats site assignments (`places`) in flags and files. */

export const PLACES_HELP = `the site of each node, such as us-east+us-east+london, plus any round trips that are not built in, in ms: ${PAIRS_EXAMPLE} for each pair, or a+b+c@1 for all`;

/** Matches the start of a pair's round trip, such as `a:b=`. A comma before it continues the site assignment. */
export const PAIR_START = '[^,@:=]+:[^,@:=]+=';
const COMMA_BEFORE_PAIR = new RegExp(`,(?=${PAIR_START})`);

/** Round-trip times supplied by the user: one delay for all pairs of sites, or a table for some pairs. */
type Given = Distribution | Places['roundTrips'];

/**
 * Parses a site assignment such as `us-east+us-east+london`, `a+a+b@a:b=70` or `a+b+c@1`. A comma or `@`
 * separates pairs.
 * @returns null if the syntax is wrong. Round trips that are neither given nor built in are left out of the result.
 * @throws LabError `bad-argument` for a round trip that is not a valid delay
 */
export function parsePlaces(text: string): Places | null {
  const typed = typedPlaces(text);
  if (typed === null) return null;
  const { sites, given } = typed;
  return completedPlaces(sites, 'kind' in given ? given : tableOf(given));
}

/** Returns a sentence for each round trip in a site assignment that no link gets. The text must be valid. */
export function unusedRoundTrips(text: string): readonly string[] {
  const { sites = [], given = [] } = typedPlaces(text) ?? {};
  if ('kind' in given)
    return new Set(sites).size > 1 ? [] : ['The round trip has no effect: all nodes are in one site.'];
  return given.flatMap(([a, b], at) => {
    const unknown = [a, b].find((site) => !sites.includes(site));
    if (unknown !== undefined) return `The round trip ${a}:${b} has no effect: no node is in ${unknown}.`;
    const isRepeated = given.slice(at + 1).some(([from, to]) => from === a && to === b);
    return isRepeated ? `The round trip ${a}:${b} is given again, and only the last one applies.` : [];
  });
}

function typedPlaces(text: string): { sites: string[]; given: Distribution | RoundTrip[] } | null {
  const [names = '', ...lists] = text.split('@').map((part) => part.trim());
  const sites = names.split(/[+,]/).map((site) => site.trim());
  if (sites.length < 2 || !sites.every(isSite)) return null;
  const [only = ''] = lists;
  if (lists.length === 1 && !only.includes('=')) return { sites, given: parseDistribution(only) };
  const given: RoundTrip[] = [];
  for (const pair of lists.flatMap((list) => withCommasBetweenPairs(list).split(COMMA_BEFORE_PAIR))) {
    const { a, b, delay } = /^(?<a>[^:=]+):(?<b>[^:=]+)=(?<delay>.+)$/.exec(pair)?.groups ?? {};
    if (a === undefined || b === undefined || delay === undefined) return null;
    given.push([a.trim(), b.trim(), parseDistribution(delay)]);
  }
  return { sites, given };
}

/** Restores the commas of `a:b=25,a:c=45`, which PowerShell turns into spaces. Other spaces stay. */
function withCommasBetweenPairs(pairs: string): string {
  return pairs.replaceAll(/(=[^=,]*?[^\s=,]) (?=[^\s,:=]{1,40}:[^\s,:=]{1,40}=)/g, '$1,');
}

/** Formats places in the canonical form stored in results, which `parsePlaces` accepts. */
export function formatPlaces(places: Places): string {
  return written(places, everyRoundTrip(places));
}

/** Formats places for a CSV field, with long lists of samples abbreviated. Different places may have the same label. */
export function placesLabel(places: Places): string {
  return written(places, everyRoundTrip(places), distributionLabel);
}

/** Formats places for a chart axis, omitting the built-in round-trip times. */
export function placesInShort(places: Places): string {
  return written(places, unknownRoundTrips(places));
}

/** Formats places for a sentence: "us-east, us-east, london (80 ms apart)". */
export function placesInWords(places: Places): string {
  const pairs = everyRoundTrip(places).filter(([a, b]) => a !== b);
  const [first] = pairs;
  const sites = places.sites.join(', ');
  if (first === undefined) return sites;
  const apart =
    new Set(pairs.map(([, , delay]) => formatDistribution(delay))).size === 1
      ? `${roundTripInWords(first[2])} apart`
      : pairs.map(([a, b, delay]) => `${a}–${b} ${roundTripInWords(delay)}`).join(', ');
  return `${sites} (${apart})`;
}

/** Describes sites for a name. Differing round trips are given as a range: "a ×2, b, c (17–95 ms apart)". */
export function placesInName(places: Places): string {
  const delays = everyRoundTrip(places).flatMap(([a, b, delay]) => (a === b ? [] : delay));
  if (new Set(delays.map(formatDistribution)).size < 2) return placesInWords(places);
  const sites = [...new Set(places.sites)].map((site) => {
    const nodes = places.sites.filter((other) => other === site).length;
    return nodes === 1 ? site : `${site} ×${nodes}`;
  });
  const medians = delays.map(medianOf);
  const apart = delayInShort({ kind: 'uniform', minMs: Math.min(...medians), maxMs: Math.max(...medians) });
  return `${sites.join(', ')} (${apart} apart)`;
}

/** Gives a lognormal round trip by its p99, which is shorter and easier to check than its σ. */
function roundTripInWords(delay: Distribution): string {
  if (delay.kind !== 'lognormal') return delayInWords(delay);
  const [median, p99] = [delay.medianMs, p99Of(delay)].map((ms) => delayInWords({ kind: 'fixed', ms }));
  return `${median} with p99 ${p99}`;
}

/** Describes a cluster's link delays: its sites if it has any, otherwise its latency, such as "15 ms". */
export function linksInWords({ latency, places }: Pick<LinkedServers, 'latency' | 'places'>): string {
  return places ? placesInWords(places) : delayInWords(latency);
}

/**
 * Normalizes a file's `sites` and `roundTrips` fields for the schema. `roundTrips` may be one delay for all pairs or a
 * table. Invalid values are passed through, so that the schema reports them.
 */
export function placesGiven(given: unknown): unknown {
  if (!isRecord(given)) return given;
  const { sites, roundTrips = {}, ...others } = given;
  const names = typeof sites === 'string' ? sites.split(/[+,]/).map((site) => site.trim()) : sites;
  const table = tableGiven(roundTrips);
  if (!isNames(names) || table === null) return { sites: names, roundTrips, ...others };
  return { ...completedPlaces(names, table), ...others };
}

/** Parses a file's `roundTrips` field as a single delay or a table of delays. Returns null if it is neither. */
function tableGiven(given: unknown): Given | null {
  const delay = delayGiven(given);
  if (delay !== null) return delay;
  if (!isRecord(given)) return null;
  const table: RoundTrip[] = [];
  for (const [a, row] of Object.entries(given)) {
    if (!isRecord(row)) return null;
    for (const [b, cell] of Object.entries(row)) {
      const read = delayGiven(cell);
      if (read === null) return null;
      table.push([a, b, read]);
    }
  }
  return tableOf(table);
}

function delayGiven(given: unknown): Distribution | null {
  if (isRecord(given)) return 'kind' in given ? (given as Distribution) : null;
  if (typeof given !== 'number' && typeof given !== 'string') return null;
  try {
    return parseDistribution(String(given));
  } catch (error) {
    if (error instanceof LabError) return null;
    throw error;
  }
}

/** Builds places for the given sites, taking each round trip from `given` or else from the built-in regions. */
export function completedPlaces(sites: readonly string[], given: Given): Places {
  const roundTrips: RoundTrip[] = [];
  const add = (a: string, b: string, delay: Distribution | null): void => {
    if (delay !== null) roundTrips.push([a, b, delay]);
  };
  // Cap the number of sites, because all their pairs could exhaust memory. The schema rejects the excess later.
  for (const [a, b] of pairsOf(sites.slice(0, MAX_NODES + 1))) {
    if (isDelay(given)) {
      if (a !== b) add(a, b, given);
      continue;
    }
    const there = roundTripOf({ roundTrips: given }, a, b);
    const back = roundTripOf({ roundTrips: given }, b, a);
    const known = a === b ? null : knownRoundTripMs(a, b);
    add(a, b, there ?? (known === null ? null : { kind: 'fixed', ms: known }));
    if (there !== null && back !== null && formatDistribution(there) !== formatDistribution(back))
      add(b, a, back);
  }
  return { sites: [...sites], roundTrips: tableOf(roundTrips) };
}

function everyRoundTrip({ roundTrips }: Places): RoundTrip[] {
  return Object.entries(roundTrips).flatMap(([a, row]) =>
    Object.entries(row).map(([b, delay]) => [a, b, delay] as const),
  );
}

function unknownRoundTrips(places: Places): RoundTrip[] {
  return everyRoundTrip(places).filter(
    ([a, b, delay]) => delay.kind !== 'fixed' || delay.ms !== knownRoundTripMs(a, b),
  );
}

function written({ sites }: Places, roundTrips: readonly RoundTrip[], format = formatDistribution): string {
  return [sites.join('+'), ...roundTrips.map(([a, b, delay]) => `${a}:${b}=${format(delay)}`)].join('@');
}

function isDelay(given: Given): given is Distribution {
  return 'kind' in given && typeof given['kind'] === 'string';
}

function isNames(given: unknown): given is readonly string[] {
  return Array.isArray(given) && given.every((site) => typeof site === 'string');
}
