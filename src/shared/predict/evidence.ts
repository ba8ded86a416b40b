import { z } from 'zod';
import { episodeSchema } from '../delays/pingEpisode';

export const ENVIRONMENT_INPUTS = ['latency', 'loss', 'persist', 'writeRate', 'stalls', 'stallRate'] as const;
export type EnvironmentInput = (typeof ENVIRONMENT_INPUTS)[number];
/** The current timeouts of a generic implementation. A system's come from its configuration. */
export const TIMING_INPUTS = ['range', 'heartbeat'] as const;
export type TimingInput = (typeof TIMING_INPUTS)[number];
export const INPUT_NAMES = [...ENVIRONMENT_INPUTS, ...TIMING_INPUTS, 'nodes'] as const;
export type InputName = (typeof INPUT_NAMES)[number];

/** Sources of an advisor input: `measured` from samples or a histogram, `entered` by the user, or `assumed`. */
export const SOURCES = ['measured', 'entered', 'assumed'] as const;
export type Source = (typeof SOURCES)[number];

export const MAX_ELECTIONS_PER_DAY = 1_000_000;

/** Unplanned elections that the user counted with the current settings. */
const observationSchema = z.strictObject({
  perDay: z.number().min(0).max(MAX_ELECTIONS_PER_DAY),
  /** Length of the observation period. If undefined, the rate is treated as exact. */
  forMs: z.number().positive().optional(),
});
export type Observation = z.infer<typeof observationSchema>;

/** The logged counts and cause of the pause that a setting must survive. Logs may be too short for a rate. */
export const loggedPausesSchema = z.strictObject({
  /** The stalls that outlast the timeouts of the diagnosed cluster. */
  stalls: z.int().min(0),
  /** The elections that followed a stall. */
  elections: z.int().min(0),
  /** Whether the longest stall was a slow disk sync. */
  isSync: z.boolean(),
});
export type LoggedPauses = z.infer<typeof loggedPausesSchema>;

export const evidenceSchema = z.strictObject({
  /** The source of each input. An input that is not listed counts as assumed. */
  sources: z.partialRecord(z.enum(INPUT_NAMES), z.enum(SOURCES)),
  syncs: z.number().positive().optional(),
  /** Set if most of the measured stalls were slow disk syncs. */
  stallsAreSyncs: z.literal(true).optional(),
  observed: observationSchema.optional(),
  loggedPauses: loggedPausesSchema.optional(),
  /** The longest episode of slow or lost pings on any link. */
  episode: episodeSchema.optional(),
  /** The part of an entered latency that is assumed, if the user gave only the median or only the p99. */
  assumedPart: z.enum(['median', 'tail']).optional(),
  /** The distinct sources of the round trips of sites. Built-in ones are assumed. */
  betweenSites: z.array(z.enum(SOURCES)).optional(),
  /** The lowest loss among the ping files, if another has more. Every link gets the highest. */
  lowestLoss: z.number().min(0).max(1).optional(),
  /** Set if round trips between sites took the spread of the latency. */
  spreadsBetweenSites: z.literal(true).optional(),
  /** Set if the user gave a latency that affects no link. Its source then counts as assumed. */
  latencyIsUnused: z.literal(true).optional(),
});
export type Evidence = z.infer<typeof evidenceSchema>;

export function sourceOf(evidence: Evidence | undefined, input: InputName): Source {
  return evidence?.sources[input] ?? 'assumed';
}

const PARTLY_ENTERED = { tail: 'median entered, tail assumed', median: 'p99 entered, median assumed' };

/** Names the source of the latency, or of its median and its tail if the user entered only one of them. */
export function latencySourceOf(evidence: Evidence | undefined): string {
  return evidence?.assumedPart ? PARTLY_ENTERED[evidence.assumedPart] : sourceOf(evidence, 'latency');
}

/** Names the source of the round trips between sites, or each source if the pairs differ. */
export function betweenSitesSourceOf(evidence: Evidence | undefined): string {
  const sources = evidence?.betweenSites ?? [];
  return sources.length > 1
    ? sources.map((source) => `some ${source}`).join(', ')
    : (sources[0] ?? 'assumed');
}

export const FAILOVER_INPUTS: readonly EnvironmentInput[] = ['latency', 'loss', 'persist'];
/** The advisor inputs on which spurious elections depend, in systems where a slow disk does not stall the leader. */
export const STABILITY_INPUTS: readonly EnvironmentInput[] = ['latency', 'loss', 'stalls', 'stallRate'];
