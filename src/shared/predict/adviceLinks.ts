import { same } from '../basics/same';
import { hasLatencyLink, type LinkedServers } from '../delays/places';
import { withLatencySpread } from '../delays/siteSpread';
import { sourceOf, type Evidence } from './evidence';

/** The links of a cluster with the record of where they came from. */
interface Described<T> {
  readonly environment: T;
  readonly evidence: Evidence;
}

/**
 * Applies an entered or measured spread of the latency to the links between sites, and records what the latency is then
 * used for. An assumed tail stays within the sites.
 */
export function withSiteLinks<T extends LinkedServers>(given: Described<T>): Described<T> {
  const { environment, evidence } = given;
  if (!environment.places || sourceOf(evidence, 'latency') === 'assumed') return given;
  const varied = evidence.assumedPart === 'tail' ? environment : withLatencySpread(environment);
  if (!same(varied, environment))
    return { environment: varied, evidence: { ...evidence, spreadsBetweenSites: true } };
  if (hasLatencyLink(environment)) return given;
  const sources = { ...evidence.sources, latency: 'assumed' } as const;
  return { environment, evidence: { ...evidence, sources, latencyIsUnused: true } };
}
