import { z } from 'zod';
import { FILE_LIMITS } from '../basics/limits';
import { distributionSchema } from '../delays/distribution';
import { seedSchema } from '../experiment/experiment';
import type { Proportion } from '../basics/estimates';
import { MS_PER_DAY } from '../basics/quantity';
import { MAX_NODES, type NodeId } from '../basics/ids';
import { hasNodeForEachSite, MORE_SITES_THAN_NODES, placesSchema } from '../delays/places';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS, type Timing } from '../cluster/settings';
import { systemIdSchema } from '../systems';
import { evidenceSchema } from './evidence';

/** What the timeouts are for. Each limit is the largest value that is still good. */
export const adviceGoalSchema = z.strictObject({
  /** One leader crash in a hundred may leave the cluster without a leader for longer than this. */
  p99DowntimeMs: z.number().min(5).max(120_000),
  /** Elections against a leader that is alive and connected. */
  spuriousPerDay: z.number().min(1e-9).max(100_000),
  /** Share of leader crashes after which votes split. */
  splitVotes: z.number().min(1e-6).max(1),
  /** Heartbeats that the leader sends to all followers together; null for no limit. */
  heartbeatsPerSecond: z.number().min(0.1).max(100_000).nullable(),
});
export type AdviceGoal = z.infer<typeof adviceGoalSchema>;

/** The values of `FAILOVER_GOALS` here are only where their fields start: see `goalsInForce`. */
export const DEFAULT_GOAL = {
  p99DowntimeMs: 500,
  spuriousPerDay: 1,
  splitVotes: 0.01,
  heartbeatsPerSecond: null,
} as const satisfies AdviceGoal;

/** The goals that apply only if the user states them. */
export const FAILOVER_GOALS = ['p99DowntimeMs', 'splitVotes'] as const;
export type FailoverGoal = (typeof FAILOVER_GOALS)[number];

export const MAX_WRITES_PER_SECOND = 1_000_000;
export const MAX_STALLS_PER_DAY = 1_000_000;
export const MAX_LOSS = 0.5;

/** Where the cluster is to run. */
export const adviceEnvironmentSchema = z
  .strictObject({
    nodes: z.int().min(3).max(MAX_NODES),
    /** One way, of every message, tail and all; with places, of those within a site. */
    latency: distributionSchema,
    /** In which site each node is; absent or null: all links are alike. */
    places: z.optional(z.nullable(placesSchema)),
    /** One durable write. */
    persist: distributionSchema,
    /** Log syncs per second on each server; absent: assumed. */
    writesPerSecond: z.number().min(0).max(MAX_WRITES_PER_SECOND).optional(),
    /** Independent probability that a message vanishes. */
    loss: z.number().min(0).max(MAX_LOSS),
    /** What stops a whole node for a while: garbage collection, a full disk queue, a stolen processor. */
    stalls: z.strictObject({
      /** Of each node. */
      perDay: z.number().min(0).max(MAX_STALLS_PER_DAY),
      duration: distributionSchema,
    }),
    preVote: z.boolean(),
    checkQuorum: z.boolean(),
  })
  .refine(hasNodeForEachSite, MORE_SITES_THAN_NODES);
export type AdviceEnvironment = z.infer<typeof adviceEnvironmentSchema>;

/** The stalls that each node is assumed to have where none are given. */
export const ASSUMED_STALLS = {
  perDay: 24,
  duration: { kind: 'exponential', meanMs: 20 },
} as const satisfies AdviceEnvironment['stalls'];

export const ASSUMED_WRITES_PER_SECOND = 10;

export function syncsPerDay({
  writesPerSecond = ASSUMED_WRITES_PER_SECOND,
}: Pick<AdviceEnvironment, 'writesPerSecond'>): number {
  return (writesPerSecond * MS_PER_DAY) / 1000;
}

const timeoutMs = z.number().min(1).max(MAX_TIMEOUT_MS);
/** An election timeout range with its heartbeat interval. */
export const timeoutsSchema = z
  .strictObject({ minMs: timeoutMs, maxMs: timeoutMs, heartbeatMs: z.number().min(0.5).max(MAX_TIMEOUT_MS) })
  .refine(({ minMs, maxMs }) => minMs <= maxMs, 'the minimum election timeout must not exceed the maximum');
export type Timeouts = z.infer<typeof timeoutsSchema>;

export function timeoutsOf({ electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs }: Timing): Timeouts {
  return { minMs: electionTimeoutMinMs, maxMs: electionTimeoutMaxMs, heartbeatMs };
}

export const DEFAULT_TIMEOUTS = timeoutsOf(DEFAULT_SETTINGS);

export const adviceRequestSchema = z.strictObject({
  goal: adviceGoalSchema,
  environment: adviceEnvironmentSchema,
  /** Those that the user stated; the others are defaults. */
  statedGoals: z.array(z.enum(FAILOVER_GOALS)).optional(),
  /** Absent: every input is assumed. */
  evidence: evidenceSchema.optional(),
  /** Absent: an implementation that takes any range. */
  system: systemIdSchema.optional(),
  /** The timeouts in use, for a request without a system; absent: `DEFAULT_TIMEOUTS`. */
  current: timeoutsSchema.optional(),
  /** The system's configuration, as text; absent: its defaults. */
  present: z.string().max(FILE_LIMITS.configuration.bytes).optional(),
  /** With a system: a pause of the leader that the setting must survive, however rare it is, ms. */
  pauseMs: z.number().min(0).optional(),
  seed: seedSchema,
});
export type AdviceRequest = z.infer<typeof adviceRequestSchema>;

/** A failover goal that the user did not state is no limit: Infinity. */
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

/** Elections against a healthy leader, expected a day, by cause. */
export interface SpuriousRate {
  readonly perDay: number;
  /** Heartbeats that were lost or late. */
  readonly network: number;
  /** Nodes that stood still. */
  readonly stalls: number;
  /** Slow log syncs, in systems where they stall the leader. */
  readonly disk: number;
  /** Observed elections beyond these causes. */
  readonly unexplained?: number;
}

/** What to expect of one setting. */
export interface Outlook {
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: number | null;
  /** Share of crashes. */
  readonly splitVotes: number;
  readonly spurious: SpuriousRate;
  /** The longest pause of the leader that never causes an election. */
  readonly survivesPauseMs: number;
  readonly heartbeatsPerSecond: number;
}

/** A setting, and what to expect of it. */
export interface AdvicePoint extends Timeouts {
  readonly outlook: Outlook;
  /** Are all goals met? */
  readonly feasible: boolean;
}

/** The point's setting, as the nodes of such an environment take it. */
export function timingAt(
  { minMs, maxMs, heartbeatMs }: Timeouts,
  { preVote, checkQuorum }: Pick<AdviceEnvironment, 'preVote' | 'checkQuorum'>,
): Timing {
  return { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs, preVote, checkQuorum };
}

export const GOAL_NAMES = ['p99DowntimeMs', 'spuriousPerDay', 'splitVotes', 'heartbeatsPerSecond'] as const;
export type GoalName = (typeof GOAL_NAMES)[number];

/** The settings around a recommendation: minimum timeouts across, widths of the range up. */
export interface AdviceMap {
  readonly minsMs: readonly number[];
  readonly widthsMs: readonly number[];
  /** One row for each width, one cell for each minimum in it; each with its best heartbeat. */
  readonly cells: readonly (readonly AdvicePoint[])[];
}

/** Whether the counted result meets a goal; `unclear`: the limit lies within the interval. */
export type GoalVerdict = 'holds' | 'fails' | 'unclear';

/** The recommended setting crashed many times in virtual time. */
export interface Verification {
  readonly elections: number;
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: {
    readonly value: number | null;
    readonly low: number | null;
    readonly high: number | null;
  };
  readonly splitVotes: Proportion;
  readonly verdicts: Readonly<Record<'p99DowntimeMs' | 'splitVotes', GoalVerdict>>;
}

/** What another goal would lead to. */
export interface Alternative {
  /** "p99 downtime up to 1000 ms". */
  readonly instead: string;
  /** Null where even that cannot be met. */
  readonly point: AdvicePoint | null;
}

/** What to expect while a node of this site leads, with the recommended timing. */
export interface LeaderOutlook {
  readonly site: string;
  readonly nodes: readonly NodeId[];
  /** Median, from a command's arrival at the leader until it is committed. */
  readonly commitMs: number | null;
  /** After a crash of this leader. */
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: number | null;
  /** Share of its crashes. */
  readonly splitVotes: number;
}

/** What advice has with and without a system. */
export interface AdviceBase {
  readonly request: AdviceRequest;
  /** The goal that holds it back. */
  readonly binds: GoalName;
  /** The reasons, in sentences. */
  readonly why: readonly string[];
  /** Who should lead: the best site first. Empty where all links are alike. */
  readonly leaders: readonly LeaderOutlook[];
  readonly assumptions: readonly string[];
}

/** The answer to "which range should I use?" for plain Raft. */
export interface Recommendation {
  readonly current: AdvicePoint;
  /** Equal to `current` if that is as good. Where it is not feasible, the nearest trade-off. */
  readonly recommended: AdvicePoint;
  /** The range that the limit on split votes needs, where it costs too much downtime to be recommended. */
  readonly forSplitLimit: AdvicePoint | null;
  /** The recommended range with what it gains and costs, in a sentence. */
  readonly trade: string;
  /** Sentences on the goals that are missed or costly, to be read before the trade. */
  readonly warnings: readonly string[];
  /** Sentences on why the minimum, the heartbeat and the width are what they are. */
  readonly why: readonly string[];
}

/** A recommendation with its evidence. `recommended.feasible` is false also if the check contradicts it. */
export interface Advice extends AdviceBase, Recommendation {
  readonly timing: Timing;
  readonly alternatives: readonly Alternative[];
  readonly verified: Verification;
}

export interface MappedAdvice extends Advice {
  readonly map: AdviceMap;
}

/** @param interval an end is null if it is beyond all that was counted */
export function goalVerdict(
  { low, high }: { readonly low: number | null; readonly high: number | null },
  limit: number,
): GoalVerdict {
  if (high !== null && high <= limit) return 'holds';
  return low === null || low > limit ? 'fails' : 'unclear';
}

/** Does the outlook meet this goal? A goal without a limit is met; a value that is not known is not. */
export function meets(goal: AdviceGoal, name: GoalName, outlook: Outlook): boolean {
  const limit = goal[name];
  const value = valueOf(outlook, name);
  return limit === null || (value !== null && value <= limit);
}

/** What the outlook says about this goal, in the goal's unit. */
export function valueOf(outlook: Outlook, name: GoalName): number | null {
  return name === 'spuriousPerDay' ? outlook.spurious.perDay : outlook[name];
}

/** The logarithm of limit ÷ value: above 0 the goal is met with room, below it is missed. */
export function room(goal: AdviceGoal, name: GoalName, outlook: Outlook): number {
  const limit = goal[name];
  if (limit === null) return Infinity;
  const value = valueOf(outlook, name);
  return value === null ? -Infinity : Math.log(limit / value);
}
