import { asSentence } from '../../../shared/basics/format';
import { serverIds } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import { sampleCount, type Distribution } from '../../../shared/delays/distribution';
import {
  placesSchema,
  roundTripOf,
  siteOf,
  tableOf,
  type Places,
  type RoundTrip,
} from '../../../shared/delays/places';
import { completedPlaces } from '../../../shared/delays/placesText';
import { knownRoundTripMs, REGIONS, UNKNOWN_ROUND_TRIP_MS } from '../../../shared/delays/regions';
import { sitesInUse } from './linkEdits';

/** This file holds the form of the Sites dialog. A site has a key, so that it keeps its round trips when renamed. */

interface DraftSite {
  readonly key: number;
  readonly name: string;
}

export interface SitesDraft {
  readonly sites: readonly DraftSite[];
  /** The key of each node's site, starting with the first node. */
  readonly homes: readonly number[];
  /** The round trips that are not defaults, by direction. Later entries replace earlier ones. */
  readonly entered: readonly { readonly from: number; readonly to: number; readonly delay: Distribution }[];
}

interface DraftRoundTrip {
  readonly delay: Distribution;
  readonly source: 'measured' | 'entered' | 'built in' | 'assumed';
}

const UNKNOWN: Distribution = { kind: 'fixed', ms: UNKNOWN_ROUND_TRIP_MS };

export function draftOf(places: Places, nodes: number): SitesDraft {
  const names = sitesInUse(places, nodes);
  const sites = names.map((name, key) => ({ key, name }));
  const entered = sites.flatMap((a) =>
    sites.flatMap((b) => {
      const delay = roundTripOf(places, a.name, b.name);
      const both = [delay, roundTripOf(places, b.name, a.name)];
      const isDefault = a !== b && both.every((one) => same(one, defaultRoundTrip(a, b).delay));
      return delay === null || isDefault ? [] : [{ from: a.key, to: b.key, delay }];
    }),
  );
  return { sites, homes: serverIds(nodes).map((node) => names.indexOf(siteOf(places, node))), entered };
}

function defaultRoundTrip(a: DraftSite, b: DraftSite): DraftRoundTrip {
  const ms = knownRoundTripMs(a.name, b.name);
  return ms === null
    ? { delay: UNKNOWN, source: 'assumed' }
    : { delay: { kind: 'fixed', ms }, source: 'built in' };
}

export function roundTripBetween({ entered }: SitesDraft, a: DraftSite, b: DraftSite): DraftRoundTrip {
  const own = entered.findLast(({ from, to }) => from === a.key && to === b.key);
  if (own === undefined) return defaultRoundTrip(a, b);
  return { delay: own.delay, source: sampleCount(own.delay) === null ? 'entered' : 'measured' };
}

export function withRoundTrip(
  draft: SitesDraft,
  a: DraftSite,
  b: DraftSite,
  delay: Distribution,
): SitesDraft {
  const both = [
    { from: a.key, to: b.key, delay },
    { from: b.key, to: a.key, delay },
  ];
  return { ...draft, entered: [...draft.entered, ...both] };
}

export function renamed(draft: SitesDraft, key: number, name: string): SitesDraft {
  return { ...draft, sites: draft.sites.map((site) => (site.key === key ? { key, name } : site)) };
}

/** Moves a site to a built-in region, whose round trips replace those entered for the other built-in regions. */
export function inRegion(draft: SitesDraft, key: number, region: string): SitesDraft {
  const known = draft.sites
    .filter(({ name }) => knownRoundTripMs(region, name) !== null)
    .map((site) => site.key);
  const entered = draft.entered.filter(
    ({ from, to }) =>
      from === to || !((from === key && known.includes(to)) || (to === key && known.includes(from))),
  );
  return renamed({ ...draft, entered }, key, region);
}

/** Adds an unused built-in region, or else an unnamed site, and gives it an equal share of the nodes. */
export function withAnotherSite(draft: SitesDraft): SitesDraft {
  const { sites, homes } = draft;
  const key = Math.max(...sites.map((site) => site.key)) + 1;
  const regions = REGIONS.map(({ site }) => site);
  const names = sites.map(({ name }) => name);
  const unused = regions.find((region) => !names.includes(region));
  const name = names.some((one) => regions.includes(one)) ? (unused ?? '') : '';
  const dealt = [...homes];
  for (let moved = 0; moved < Math.floor(homes.length / (sites.length + 1)); moved++)
    dealt[dealt.lastIndexOf(bySize(sites, dealt).at(-1)?.key ?? key)] = key;
  return { ...draft, sites: [...sites, { key, name }], homes: dealt };
}

/** Removes a site, and moves each of its nodes to the site that is then the smallest. */
export function withoutSite(draft: SitesDraft, key: number): SitesDraft {
  const sites = draft.sites.filter((site) => site.key !== key);
  const homes = [...draft.homes];
  for (const [at, home] of homes.entries()) if (home === key) homes[at] = bySize(sites, homes)[0]?.key ?? key;
  return { sites, homes, entered: draft.entered.filter(({ from, to }) => from !== key && to !== key) };
}

function sizeOf({ key }: DraftSite, homes: readonly number[]): number {
  return homes.filter((home) => home === key).length;
}

function bySize(sites: readonly DraftSite[], homes: readonly number[]): readonly DraftSite[] {
  return sites.toSorted((a, b) => sizeOf(a, homes) - sizeOf(b, homes));
}

/** Returns the setting that the form describes, which is null for a single site, or a sentence on what is wrong. */
export function placesOf(
  draft: SitesDraft,
): { readonly places: Places | null } | { readonly problem: string } {
  const sites = draft.sites.map(({ key, name }) => ({ key, name: name.trim() }));
  if (sites.length < 2) return { places: null };
  if (sites.some(({ name }) => name === ''))
    return { problem: 'Give every site a name, or choose a region.' };
  const twice = sites.find(({ name }, at) => sites.findIndex((site) => site.name === name) < at);
  if (twice !== undefined) return { problem: `Two sites are named ${twice.name}. Rename or remove one.` };
  const empty = sites.find((site) => sizeOf(site, draft.homes) === 0);
  if (empty !== undefined) return { problem: `No node is in ${empty.name}. Assign one, or remove the site.` };
  const roundTrips = sites.flatMap((a) =>
    sites.flatMap((b): RoundTrip[] => {
      const { delay, source } = roundTripBetween(draft, a, b);
      return a === b && source !== 'entered' && source !== 'measured' ? [] : [[a.name, b.name, delay]];
    }),
  );
  const names = draft.homes.map((home) => sites.find(({ key }) => key === home)?.name ?? '');
  const { data, error } = placesSchema.safeParse(completedPlaces(shortestCycle(names), tableOf(roundTrips)));
  return data === undefined
    ? { problem: asSentence(error.issues[0]?.message ?? error.message) }
    : { places: data };
}

/** Returns the shortest list that gives `names` when repeated, so that further nodes continue the pattern. */
function shortestCycle(names: readonly string[]): readonly string[] {
  const last = names.findIndex((_, end) => names.every((name, at) => name === names[at % (end + 1)]));
  return names.slice(0, last + 1);
}
