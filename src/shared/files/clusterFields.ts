import type { z } from 'zod';
import { MAX_LISTED_ISSUES } from '../basics/issues';
import { durationMs, rangeMs } from '../basics/quantity';
import { DEFAULT_SETTINGS, usualHeartbeatMs, type ClusterSettings } from '../cluster/settings';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { placesSchema } from '../delays/places';
import { usualSettings } from '../systems/measured';
import { loadShape } from '../cluster/load';

/** A cluster's fields in a file: `electionTimeout` may give both ends of the range. */
const CLUSTER_FIELDS = ['electionTimeout', 'places', ...Object.keys({ ...loadShape, ...DEFAULT_SETTINGS })];

/** What was meant by fields that are not there, where that is a cluster's setting: `; write heartbeatMs`. */
export function clusterFieldsMeant({ keys, path }: z.core.$ZodIssueUnrecognizedKeys): string {
  const bare = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]|ms$/g, '');
  const meant = keys
    .slice(0, MAX_LISTED_ISSUES)
    .flatMap((key) => CLUSTER_FIELDS.find((field) => bare(field) === bare(key)) ?? []);
  if (meant.length === 0) return '';
  if (path[0] === 'cluster') return `; write ${meant.join(', ')}`;
  return path.length === 0 ? `; write ${meant.join(', ')} in cluster` : '';
}

/** The cluster with the defaults of fields that are left out. */
export function wholeCluster(
  { electionTimeout, ...given }: Record<string, unknown>,
  defaults: ClusterSettings = DEFAULT_SETTINGS,
): Record<string, unknown> {
  const range = typeof electionTimeout === 'string' ? rangeMs(electionTimeout) : null;
  const written = {
    ...(range && { electionTimeoutMinMs: range[0], electionTimeoutMaxMs: range[1] }),
    // Text that is not a range stays, and the schema refuses it.
    ...(range === null && electionTimeout !== undefined && { electionTimeout }),
    ...given,
  };
  const minMs = written['electionTimeoutMinMs'];
  return {
    ...defaults,
    ...nodesOf(given),
    ...(typeof minMs === 'number' && minMs > 0 ? { heartbeatMs: usualHeartbeatMs(minMs) } : {}),
    ...written,
  };
}

/** The same for a system. One number as `electionTimeout` is the system's own key. */
export function systemCluster(
  system: MeasuredSystem,
  { electionTimeout, ...given }: Record<string, unknown>,
): Record<string, unknown> {
  const text =
    typeof electionTimeout === 'number' || typeof electionTimeout === 'string' ? String(electionTimeout) : '';
  const keyMs = durationMs(text);
  const range = keyMs === null ? rangeMs(text) : [keyMs, keyMs];
  return {
    ...usualSettings(system),
    ...nodesOf(given),
    ...(range && { electionTimeoutMinMs: range[0], electionTimeoutMaxMs: range[1] }),
    // Text that is neither stays, and the schema refuses it.
    ...(range === null && electionTimeout !== undefined && { electionTimeout }),
    ...given,
  };
}

/** As many as there are sites, unless another number is given. */
function nodesOf({ places }: Record<string, unknown>): Partial<ClusterSettings> {
  const parsed = placesSchema.safeParse(places);
  return parsed.success ? { nodes: parsed.data.sites.length } : {};
}

/** What an axis varies in a sweep over another system: election timeouts that are no ranges are the system's own key. */
export function systemParameter<Id>(parameter: Id, values: unknown): Id | 'electionTimeoutMin' {
  const areRanges = [values].flat().some((value) => typeof value === 'string' && value.includes('-'));
  return parameter === 'electionTimeout' && !areRanges ? 'electionTimeoutMin' : parameter;
}
