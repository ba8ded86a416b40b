import { same } from '../basics/same';
import { sampleCount } from '../delays/distribution';
import { hasLatencyLink, roundTripsInUse, type LinkedServers, type RoundTrip } from '../delays/places';
import { knownRoundTripMs } from '../delays/regions';
import { withLatencySpread } from '../delays/siteSpread';
import { sourceOf, SOURCES, type Evidence, type Source } from './evidence';

/** The links of a cluster with the record of where they came from. */
interface Described<T> {
  readonly environment: T;
  readonly evidence: Evidence;
}

/**
 * Records the sources of the round trips between sites, and gives them the latency's spread.
 *
 * @param defaultMs the round trip that a form fills in for sites that are not built in
 */
export function withSiteLinks<T extends LinkedServers>(
  given: Described<T>,
  defaultMs?: number,
): Described<T> {
  return given.environment.places ? withSpread(withSiteSources(given, defaultMs)) : given;
}

/** Like `withSiteLinks`, but leaves the round trips as they are. */
export function withSiteSources<T extends LinkedServers>(
  given: Described<T>,
  defaultMs?: number,
): Described<T> {
  const { environment, evidence } = given;
  if (!environment.places) return given;
  const found = roundTripsInUse(environment.places).map((pair) => roundTripSource(pair, defaultMs));
  const betweenSites = SOURCES.filter((source) => found.includes(source));
  return { environment, evidence: { ...evidence, betweenSites } };
}

function roundTripSource([a, b, delay]: RoundTrip, defaultMs?: number): Source {
  if (sampleCount(delay) !== null) return 'measured';
  return delay.kind === 'fixed' && delay.ms === (knownRoundTripMs(a, b) ?? defaultMs) ? 'assumed' : 'entered';
}

/**
 * Applies an entered or measured spread of the latency to the links between sites, and records what the latency is then
 * used for. An assumed tail stays within the sites.
 */
function withSpread<T extends LinkedServers>(given: Described<T>): Described<T> {
  const { environment, evidence } = given;
  if (sourceOf(evidence, 'latency') === 'assumed') return given;
  const varied = evidence.assumedPart === 'tail' ? environment : withLatencySpread(environment);
  if (!same(varied, environment))
    return { environment: varied, evidence: { ...evidence, spreadsBetweenSites: true } };
  if (hasLatencyLink(environment)) return given;
  const sources = { ...evidence.sources, latency: 'assumed' } as const;
  return { environment, evidence: { ...evidence, sources, latencyIsUnused: true } };
}
