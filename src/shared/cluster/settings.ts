import * as z from 'zod/mini';
import { distributionSchema, NO_DELAY } from '../delays/distribution';
import { hasNodeForEachSite, MORE_SITES_THAN_NODES, placesSchema } from '../delays/places';
import { MAX_NODES, nodeIdSchema } from '../basics/ids';
import { isOpenOrClosed, isSameLoad, loadShape, NOT_BOTH_LOADS, type Load } from './load';
import { machineShape } from './machineSettings';
import { traitsShape } from './traits';

export const MAX_TIMEOUT_MS = 60_000;

const timeoutMs = z.number().check(z.minimum(1), z.maximum(MAX_TIMEOUT_MS));

export const timeoutRangeSchema = z.strictObject({ minMs: timeoutMs, maxMs: timeoutMs }).check(
  z.refine(({ minMs, maxMs }) => minMs <= maxMs, {
    error: 'the minimum must not exceed the maximum, e.g. minMs: 150, maxMs: 300',
    path: ['maxMs'],
  }),
);
export type TimeoutRange = z.infer<typeof timeoutRangeSchema>;

/** Nodes whose election timeout range differs from the cluster's. */
export const nodeTimeoutsSchema = z
  .array(z.strictObject({ node: nodeIdSchema, range: timeoutRangeSchema }))
  .check(
    z.refine((own) => new Set(own.map(({ node }) => node)).size === own.length, {
      error: 'at most one range per node',
    }),
  );
export type NodeTimeout = z.infer<typeof nodeTimeoutsSchema>[number];

/** A node's election and heartbeat settings, all of which can change while it runs. */
const timingShape = {
  /** The range from which election timeouts are drawn uniformly (§5.2). `candidateTimeout` may override it. */
  electionTimeoutMinMs: timeoutMs,
  electionTimeoutMaxMs: timeoutMs,
  heartbeatMs: z.number().check(z.minimum(0.5), z.maximum(MAX_TIMEOUT_MS)),
  /** Whether a node checks that it could win an election before it starts one (thesis §9.6). */
  preVote: z.boolean(),
  /**
   * Whether a leader steps down if it loses contact with a majority, and followers of a live leader ignore RequestVote.
   */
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
    /** Candidates' election timeout range, if not the followers' (Howard et al., "Raft Refloated", 2015). */
    candidateTimeout: z.optional(timeoutRangeSchema),
    /** Length of the read lease that each heartbeat gives the leader. Undefined disables lease reads. */
    leaseMs: z.optional(timeoutMs),
  })
  .check(rangeInOrder);
export type Timing = z.infer<typeof timingSchema>;

export const durabilitySchema = z.enum(['fsync', 'os', 'memory']);
/** How a node stores its log: `fsync` syncs before replying, `os` writes to the page cache, `memory` uses no file. */
export type Durability = z.infer<typeof durabilitySchema>;

const clusterShape = {
  ...timingShape,
  nodes: z.int().check(z.minimum(1), z.maximum(MAX_NODES)),
  /** One-way delay added to datagrams, unless a link overrides it. With `places`, it applies only within a site. */
  latency: distributionSchema,
  /** The site of each node. If omitted or null, `latency` applies between all nodes. */
  places: z.optional(z.nullable(placesSchema)),
  /** Probability that each datagram is lost, independently, 0 to 1. */
  loss: z.number().check(z.minimum(0), z.maximum(1)),
  durability: durabilitySchema,
  ...loadShape,
  ...traitsShape,
};

/** A cluster as experiments and scenarios store it. */
export const clusterSettingsSchema = z
  .strictObject(clusterShape)
  .check(
    rangeInOrder,
    z.refine(hasNodeForEachSite, MORE_SITES_THAN_NODES),
    z.refine(isOpenOrClosed, NOT_BOTH_LOADS),
  );
/** A cluster's settings other than ranges per node and `MachineSettings`, on which code that takes this type must not depend. */
export type CommonSettings = z.infer<typeof clusterSettingsSchema>;

const liveShape = { nodeTimeouts: z.optional(z.nullable(nodeTimeoutsSchema)), ...machineShape };

/** A cluster that runs or is predicted. `settingsOf` and `asExperimentFields` convert from and to an experiment. */
export const liveSettingsSchema = z.safeExtend(clusterSettingsSchema, liveShape).check(
  z.refine(({ nodes, nodeTimeouts }) => (nodeTimeouts ?? []).every(({ node }) => node <= nodes), {
    error: 'a node with a range of its own must be part of the cluster',
    path: ['nodeTimeouts'],
  }),
);
export type ClusterSettings = z.infer<typeof liveSettingsSchema>;

/** Settings changes for a running cluster. The timeout range's min ≤ max check happens after merging. */
export const retuneSchema = z.partial(
  z.strictObject({ ...clusterShape, ...liveShape, nodes: z.never(), durability: z.never() }),
);
export type Retune = z.infer<typeof retuneSchema>;
/** Changes that may include the node count, which needs a new cluster. */
export const editsSchema = z.extend(retuneSchema, { nodes: z.optional(clusterShape.nodes) });
export type TunableKey = Exclude<keyof Retune, 'nodes' | 'durability'>;

/** Names of the settings that can change on a running cluster without a restart. */
export const TUNABLE = Object.keys({ ...clusterShape, ...liveShape }).filter(
  (key): key is TunableKey => key !== 'nodes' && key !== 'durability',
);

/** The command line's default cluster: five servers, the paper's timeout range, and no added latency. */
export const DEFAULT_SETTINGS: CommonSettings = {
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
  // A small load is enough to show commits, and each command slows a measurement.
  clientLoadPerSecond: 2,
};

/** Whether a load is the window's default, which demonstrates commits and says nothing about the user's cluster. */
export function isDemonstrationLoad(load: Load): boolean {
  return isSameLoad({ ...load, leaseReads: null }, FIRST_SETTINGS);
}

/**
 * Whether the rate of writes bears on the stability of built-in nodes, with any value of an unstated trait. Over TCP,
 * each write's messages can be lost too.
 */
export function usesWriteRate({ checkQuorum, blockingWrites, transport, loss }: CommonSettings): boolean {
  return checkQuorum || blockingWrites !== false || (transport !== 'udp' && loss > 0);
}

/** Extracts the basic timing fields from settings, omitting `candidateTimeout` and `leaseMs`. */
export function timingOf(s: Timing): Timing {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum } = s;
  return { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum };
}

/** Returns the timing with the longest allowed election timeout, which effectively suspends elections. */
export function withTimersHeld<T extends Timing>(timing: T): T {
  return { ...timing, electionTimeoutMinMs: MAX_TIMEOUT_MS, electionTimeoutMaxMs: MAX_TIMEOUT_MS };
}

/**
 * Returns one node's timing from the cluster's settings and its overrides.
 *
 * @param candidateTimeout timeout range for candidates, or null to use the followers' range
 * @param ownRange the node's own timeout range, or null to use the cluster's
 */
export function nodeTiming(
  settings: CommonSettings,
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
