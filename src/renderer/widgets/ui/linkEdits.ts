import { inSeries } from '../../../shared/basics/format';
import { medianOf } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { mostJitterMs, splitJitter, whyNoJitter, withJitter } from '../../../shared/delays/jitter';
import { linkDelays, type LinkedServers, type Places } from '../../../shared/delays/places';
import { siteLosses } from '../../../shared/delays/siteLoss';

/** This file converts between the stored delays of links and the fields for sites, latency and jitter. */

export interface Links {
  readonly latency: Distribution;
  readonly places: Places | null;
}

/** The values of the fields. The latency and the round trips are without the jitter. */
interface ShownLinks extends Links {
  readonly jitterMs: number;
}

/** The settings after an edit, and a sentence about what changed besides the edited field, or null if nothing did. */
interface Edited<Settings> {
  readonly settings: Settings;
  readonly note: string | null;
}

const LATENCY_IN_A_SITE: Distribution = { kind: 'fixed', ms: 0.5 };
/** Longest median one-way latency that is plausible within one site, ms. */
const LONGEST_IN_A_SITE_MS = 2;

export function shownLinks({ latency, places }: LinkedServers): ShownLinks {
  const { constant, jitterMs } = splitJitter({ latency, places: places ?? null });
  return { ...constant, jitterMs };
}

/** Returns the links with this jitter in place of their present one. */
export function withJitterOf(servers: LinkedServers, jitterMs: number): Links {
  const { latency, places } = shownLinks(servers);
  return withJitter({ latency, places }, jitterMs);
}

/** Returns a clause that explains why this jitter cannot replace the present one, or null if it can. */
export function whyJitterIsRefused(servers: LinkedServers, jitterMs: number): string | null {
  const { latency, places } = shownLinks(servers);
  return whyUnfit({ nodes: servers.nodes, latency, places }, jitterMs);
}

/** Returns a clause that explains why the links take no jitter at all, or null if they do or a latency would help. */
export function whyJitterIsOff(servers: LinkedServers): string | null {
  const { latency, places } = shownLinks(servers);
  const constant = { nodes: servers.nodes, latency, places };
  if (linkDelays(constant).every(({ kind }) => kind === 'fixed')) return null;
  return whyUnfit(constant, mostJitterMs(constant) || 1);
}

function whyUnfit(constant: LinkedServers, jitterMs: number): string | null {
  // Only the delays are stored, so a jitter cannot be told apart from a uniform delay of another width.
  const isAmbiguous = jitterMs > 0 && shownLinks(withJitter(constant, jitterMs)).jitterMs === 0;
  return (
    whyNoJitter(constant, jitterMs) ??
    (isAmbiguous ? 'jitter cannot be combined with a latency or round trip that is uniform already' : null)
  );
}

/** Replaces the latency or the sites, and keeps as much of the jitter as the new links can take. */
export function withShown(servers: LinkedServers, part: Partial<Links>): Edited<Links> {
  const { jitterMs, ...before } = shownLinks(servers);
  const links = { ...before, ...part };
  const constant = { nodes: servers.nodes, ...links };
  const why = whyUnfit(constant, jitterMs);
  if (why === null) return { settings: withJitter(links, jitterMs), note: null };
  const mostMs = Math.min(jitterMs, mostJitterMs(constant));
  const settings = withJitter(links, whyUnfit(constant, mostMs) === null ? mostMs : 0);
  const nowMs = shownLinks({ ...constant, ...settings }).jitterMs;
  if (nowMs === jitterMs) return { settings, note: null };
  // A uniform delay that was just typed is shown as its middle and a jitter, which needs no other reason.
  const reason = nowMs > 0 && nowMs !== mostMs ? 'the new delay is uniform' : why;
  return { settings, note: `Jitter is now ${nowMs === 0 ? 'off' : `± ${nowMs} ms`}: ${reason}.` };
}

/** Returns the latency to propose within each site, which differs only if a single site's latency is implausible. */
export function latencyInASite({ latency, places }: Links): Distribution {
  return places === null && medianOf(latency) > LONGEST_IN_A_SITE_MS ? LATENCY_IN_A_SITE : latency;
}

/** Returns the names of the sites that have a node, in the order of their first nodes. */
export function sitesInUse(places: Places, nodes: number): readonly string[] {
  return siteLosses({ places, nodes }).map(({ site }) => site);
}

/** Returns the sites for another node count. Nodes are reassigned if a site would otherwise be empty. */
export function resizedPlaces(places: Places, from: number, to: number): Edited<Places> {
  const sites = sitesInUse(places, from);
  if (sitesInUse(places, to).length >= sites.length) return { settings: places, note: null };
  const lost = sites.slice(to);
  return {
    settings: to < 2 ? places : { ...places, sites: sites.slice(0, to) },
    note:
      lost.length === 0
        ? 'The nodes were reassigned in turn, so that every site keeps one.'
        : `No node is left for ${inSeries(lost)}.`,
  };
}
