import * as z from 'zod/mini';
import { distributionSchema, NO_DELAY } from '../delays/distribution';
import { hasNodeForEachSite, MORE_SITES_THAN_NODES, placesSchema } from '../delays/places';
import { MAX_NODES } from '../basics/ids';
import { isOpenOrClosed, loadShape, NOT_BOTH_LOADS } from './load';

/** The longest election timeout or heartbeat that is allowed, in ms. */
export const MAX_TIMEOUT_MS = 60_000;

const timeoutMs = z.number().check(z.minimum(1), z.maximum(MAX_TIMEOUT_MS));

/** A range of election timeouts, ms. */
export const timeoutRangeSchema = z.strictObject({ minMs: timeoutMs, maxMs: timeoutMs }).check(
  z.refine(({ minMs, maxMs }) => minMs <= maxMs, {
    error: 'the minimum must not exceed the maximum, e.g. minMs: 150, maxMs: 300',
    path: ['maxMs'],
  }),
);
export type TimeoutRange = z.infer<typeof timeoutRangeSchema>;

/** What one node needs to know of time and votes, and what may be changed while it runs. */
const timingShape = {
  /** Each reset of the election timer draws uniformly from [min, max] (§5.2). */
  electionTimeoutMinMs: timeoutMs,
  electionTimeoutMaxMs: timeoutMs,
  /** The leader's heartbeat interval. */
  heartbeatMs: z.number().check(z.minimum(0.5), z.maximum(MAX_TIMEOUT_MS)),
  /** Thesis §9.6: ask whether an election could be won before starting one. */
  preVote: z.boolean(),
  /** A leader steps down without a majority heard; followers with a live leader ignore RequestVote. */
  checkQuorum: z.boolean(),
};

const rangeInOrder = z.refine<{ electionTimeoutMinMs: number; electionTimeoutMaxMs: number }>(
  (t) => t.electionTimeoutMinMs <= t.electionTimeoutMaxMs,
  {
    error: 'the minimum election timeout must not exceed the maximum, e.g. 150-300',
    path: ['electionTimeoutMaxMs'],
  },
);

export const timingSchema = z
  .strictObject({
    ...timingShape,
    /**
     * What a candidate draws from when it starts an election, where that differs from a follower's range (Howard et
     * al., "Raft Refloated", 2015).
     */
    candidateTimeout: z.optional(timeoutRangeSchema),
    /** How long a heartbeat lets its leader read without asking. Absent: no leases. */
    leaseMs: z.optional(timeoutMs),
  })
  .check(rangeInOrder);
export type Timing = z.infer<typeof timingSchema>;

export const durabilitySchema = z.enum(['fsync', 'os', 'memory']);
/** `fsync`: fdatasync before replies · `os`: written, left to the page cache · `memory`: no file at all. */
export type Durability = z.infer<typeof durabilitySchema>;

const clusterShape = {
  ...timingShape,
  nodes: z.int().check(z.minimum(1), z.maximum(MAX_NODES)),
  /** One-way delay added to every datagram on every link; with places, on links within a site. */
  latency: distributionSchema,
  /** In which site each node is; absent or null: all links are alike. */
  places: z.optional(z.nullable(placesSchema)),
  /** Independent probability that a datagram vanishes, 0 to 1. */
  loss: z.number().check(z.minimum(0), z.maximum(1)),
  durability: durabilitySchema,
  ...loadShape,
};

export const clusterSettingsSchema = z
  .strictObject(clusterShape)
  .check(
    rangeInOrder,
    z.refine(hasNodeForEachSite, MORE_SITES_THAN_NODES),
    z.refine(isOpenOrClosed, NOT_BOTH_LOADS),
  );
/** A whole cluster's settings: everything needed to start it. */
export type ClusterSettings = z.infer<typeof clusterSettingsSchema>;

/** What may be changed on a running cluster. Checked against the range's order after merging. */
export const retuneSchema = z.partial(
  z.strictObject({ ...clusterShape, nodes: z.never(), durability: z.never() }),
);
export type Retune = z.infer<typeof retuneSchema>;

/** The settings that a running cluster takes without a restart. */
export const TUNABLE = Object.keys(clusterShape).filter(
  (key): key is keyof Retune => key !== 'nodes' && key !== 'durability',
);

/** Five servers at the paper's range, no added latency: what the terminal starts with. */
export const DEFAULT_SETTINGS: ClusterSettings = {
  nodes: 5,
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  heartbeatMs: 75,
  preVote: false,
  checkQuorum: false,
  latency: NO_DELAY,
  loss: 0,
  durability: 'fsync',
  clientLoadPerSecond: 0,
};

/** The window's defaults: the paper's range with enough delay that split votes can be seen. */
export const FIRST_SETTINGS: ClusterSettings = {
  ...DEFAULT_SETTINGS,
  latency: { kind: 'fixed', ms: 15 },
  // Enough to show commits. Each command slows a measurement.
  clientLoadPerSecond: 2,
};

/** Only the timing part of a cluster's settings; candidates draw from the same range. */
export function timingOf(s: Timing): Timing {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum } = s;
  return { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum };
}

/** The same with the longest election timeout that is allowed. */
export function withTimersHeld<T extends Timing>(timing: T): T {
  return { ...timing, electionTimeoutMinMs: MAX_TIMEOUT_MS, electionTimeoutMaxMs: MAX_TIMEOUT_MS };
}

/**
 * One node's timing.
 *
 * @param candidateTimeout what candidates draw from; null: the same range as followers
 * @param ownRange this node's own timeout range; null: the cluster's
 */
export function nodeTiming(
  settings: ClusterSettings,
  candidateTimeout: TimeoutRange | null,
  ownRange: TimeoutRange | null,
): Timing {
  const timing: Timing = {
    ...timingOf(settings),
    ...(settings.leaseReads && { leaseMs: settings.electionTimeoutMinMs }),
    ...(candidateTimeout !== null && { candidateTimeout }),
  };
  return ownRange === null
    ? timing
    : { ...timing, electionTimeoutMinMs: ownRange.minMs, electionTimeoutMaxMs: ownRange.maxMs };
}

/** The default heartbeat interval: half the minimum timeout, as in the paper's experiment (§9.3). */
export function usualHeartbeatMs(electionTimeoutMinMs: number): number {
  return electionTimeoutMinMs / 2;
}
