import type { z } from 'zod';
import { MAX_LISTED_ISSUES } from '../basics/issues';
import { durationMs, rangeMs } from '../basics/quantity';
import { DEFAULT_SETTINGS, usualHeartbeatMs, type ClusterSettings } from '../cluster/settings';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { placesSchema } from '../delays/places';
import { usualSettings } from '../systems/measured';
import { loadShape } from '../cluster/load';

/** The cluster field names that a file may use. `electionTimeout` is shorthand for both ends of the range. */
const CLUSTER_FIELDS = ['electionTimeout', 'places', ...Object.keys({ ...loadShape, ...DEFAULT_SETTINGS })];

/** Returns a hint such as `; write heartbeatMs` if unknown fields resemble cluster settings, otherwise ''. */
export function clusterFieldsMeant({ keys, path }: z.core.$ZodIssueUnrecognizedKeys): string {
  const bare = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]|ms$/g, '');
  const meant = keys
    .slice(0, MAX_LISTED_ISSUES)
    .flatMap((key) => CLUSTER_FIELDS.find((field) => bare(field) === bare(key)) ?? []);
  if (meant.length === 0) return '';
  if (path[0] === 'cluster') return `; write ${meant.join(', ')}`;
  return path.length === 0 ? `; write ${meant.join(', ')} in cluster` : '';
}

/** Completes a file's cluster fields with defaults, and expands the `electionTimeout` shorthand. */
export function wholeCluster(
  { electionTimeout, ...given }: Record<string, unknown>,
  defaults: ClusterSettings = DEFAULT_SETTINGS,
): Record<string, unknown> {
  const range = typeof electionTimeout === 'string' ? rangeMs(electionTimeout) : null;
  const written = {
    ...(range && { electionTimeoutMinMs: range[0], electionTimeoutMaxMs: range[1] }),
    // Pass an invalid range through, so that the schema rejects it.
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

/** Completes a file's cluster fields with a system's defaults. `electionTimeout` may be one value or a range. */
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
    // Pass through a value that is neither a duration nor a range, so that the schema rejects it.
    ...(range === null && electionTimeout !== undefined && { electionTimeout }),
    ...given,
  };
}

/** Returns a default node count of one per entry in `places`, or no fields if `places` is missing or invalid. */
function nodesOf({ places }: Record<string, unknown>): Partial<ClusterSettings> {
  const parsed = placesSchema.safeParse(places);
  return parsed.success ? { nodes: parsed.data.sites.length } : {};
}

/** Returns the setting that an axis varies for a third-party system: single election timeouts set the minimum. */
export function systemParameter<Id>(parameter: Id, values: unknown): Id | 'electionTimeoutMin' {
  const areRanges = [values].flat().some((value) => typeof value === 'string' && value.includes('-'));
  return parameter === 'electionTimeout' && !areRanges ? 'electionTimeoutMin' : parameter;
}
