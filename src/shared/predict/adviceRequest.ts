import { z } from 'zod';
import { FILE_LIMITS } from '../basics/limits';
import { distributionSchema } from '../delays/distribution';
import { MAX_LOSS } from '../delays/measured';
import { seedSchema } from '../experiment/fields';
import { MAX_NODES } from '../basics/ids';
import { hasNodeForEachSite, MORE_SITES_THAN_NODES, placesSchema } from '../delays/places';
import { stallsSchema, writeRateSchema } from '../cluster/machineSettings';
import { traitsShape } from '../cluster/traits';
import { systemIdSchema } from '../systems';
import { evidenceSchema } from './evidence';
import { timeoutsSchema } from './timeouts';

/** The goals that recommended timeouts must meet. Each limit is the highest acceptable value. */
export const adviceGoalSchema = z.strictObject({
  /** Limit on the 99th percentile of the time without a leader after a leader crash. */
  p99DowntimeMs: z.number().min(5).max(120_000),
  /** Limit on elections per day against a leader that is alive and connected. */
  spuriousPerDay: z.number().min(1e-9).max(100_000),
  /** Limit on the fraction of leader crashes that lead to a split vote. */
  splitVotes: z.number().min(1e-6).max(1),
  /** Limit on the leader's heartbeat rate, summed over all followers. Null for no limit. */
  heartbeatsPerSecond: z.number().min(0.1).max(100_000).nullable(),
});
export type AdviceGoal = z.infer<typeof adviceGoalSchema>;

/** The default goals. The downtime and split-vote limits apply only if the user states them; see `goalsInForce`. */
export const DEFAULT_GOAL = {
  p99DowntimeMs: 500,
  spuriousPerDay: 1,
  splitVotes: 0.01,
  heartbeatsPerSecond: null,
} as const satisfies AdviceGoal;

/** The goals that apply only if the user states them. */
export const FAILOVER_GOALS = ['p99DowntimeMs', 'splitVotes'] as const;

/** The smallest cluster that survives a crash. */
export const FEWEST_NODES = 3;
/**
 * Maximum simulated client load, commands per second. Commands reset the followers' timers as heartbeats do. A higher
 * load is slow to simulate, and changes downtime by less than 5 ms unless messages are lost or overtaken.
 */
export const MOST_LOAD = 200;

export const adviceEnvironmentSchema = z
  .strictObject({
    nodes: z.int().min(FEWEST_NODES).max(MAX_NODES),
    /** One-way message delay, including its tail. If `places` is set, it applies only within a site. */
    latency: distributionSchema,
    /** The site of each node. If undefined or null, all links have the same latency. */
    places: z.optional(z.nullable(placesSchema)),
    persist: distributionSchema,
    /** Log syncs per second on each server. Defaults to `ASSUMED_WRITES_PER_SECOND`, or a higher client load. */
    writesPerSecond: z.optional(writeRateSchema),
    /** Probability that a message is lost, independently for each message. */
    loss: z.number().min(0).max(MAX_LOSS),
    stalls: stallsSchema,
    preVote: z.boolean(),
    checkQuorum: z.boolean(),
    ...traitsShape,
    /** Set if lease reads stand in for CheckQuorum. Followers then ignore candidates, but no leader steps down. */
    leasesOnly: z.literal(true).optional(),
    /** Client commands per second, which reset the followers' timers. Not used with `system`. Defaults to none. */
    clientLoadPerSecond: z.number().min(0).max(MOST_LOAD).optional(),
  })
  .refine(hasNodeForEachSite, MORE_SITES_THAN_NODES);
export type AdviceEnvironment = z.infer<typeof adviceEnvironmentSchema>;

/** Safety factor for stalls, because a future stall may be longer than any that was stated or measured. */
export const HEADROOM = 1.2;

export const ASSUMED_WRITES_PER_SECOND = 10;

export const adviceRequestSchema = z.strictObject({
  goal: adviceGoalSchema,
  environment: adviceEnvironmentSchema,
  /** The failover goals that the user stated explicitly. The others are not enforced. */
  statedGoals: z.array(z.enum(FAILOVER_GOALS)).optional(),
  /** The source of each input. If undefined, every input counts as assumed. */
  evidence: evidenceSchema.optional(),
  /** The Raft system to advise on. Undefined for a generic implementation that accepts any timeout range. */
  system: systemIdSchema.optional(),
  /** The timeouts currently in use, for a request without a system. Defaults to `DEFAULT_TIMEOUTS`. */
  current: timeoutsSchema.optional(),
  /** The text of the system's current configuration. If undefined, the system's defaults are assumed. */
  present: z.string().max(FILE_LIMITS.configuration.bytes).optional(),
  /** A leader pause that the setting must survive, however rare it is, ms. Used only with `system`. */
  pauseMs: z.number().min(0).optional(),
  seed: seedSchema,
});
export type AdviceRequest = z.infer<typeof adviceRequestSchema>;

/** Returns the effective goals: a failover goal that the user did not state becomes Infinity (no limit). */
export function goalsInForce({
  goal,
  statedGoals = [],
}: Pick<AdviceRequest, 'goal' | 'statedGoals'>): AdviceGoal {
  return {
    ...goal,
    p99DowntimeMs: statedGoals.includes('p99DowntimeMs') ? goal.p99DowntimeMs : Infinity,
    splitVotes: statedGoals.includes('splitVotes') ? goal.splitVotes : Infinity,
  };
}
