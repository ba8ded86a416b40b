import { z } from 'zod';
import { FILE_LIMITS } from '../basics/limits';
import { distributionSchema } from '../delays/distribution';
import { MAX_LOSS } from '../delays/measured';
import { seedSchema } from '../experiment/fields';
import type { Proportion } from '../basics/estimates';
import { MAX_NODES, type NodeId } from '../basics/ids';
import { hasNodeForEachSite, MORE_SITES_THAN_NODES, placesSchema } from '../delays/places';
import { stallsSchema, writeRateSchema } from '../cluster/machineSettings';
import type { Timing } from '../cluster/settings';
import { traitsShape } from '../cluster/traits';
import type { Estimate } from '../results/runs/comparison';
import { systemIdSchema } from '../systems';
import { evidenceSchema } from './evidence';
import type { FailureCase } from './failureCase';
import type { FirstFix } from './firstFix';
import type { RateCaveats } from './rateCaveats';
import type { WithoutTraits } from './unstatedTraits';
import { timeoutsSchema, type Timeouts } from './timeouts';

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

export { MAX_LOSS };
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

export interface SpuriousRate {
  readonly perDay: number;
  /** Spurious elections per day caused by lost or late heartbeats. */
  readonly network: number;
  /** Spurious elections per day caused by node stalls. */
  readonly stalls: number;
  /** Spurious elections per day caused by slow log syncs, which stall the leader or hold up replies to it. */
  readonly disk: number;
  /** Observed elections per day that the modelled causes do not explain. */
  readonly unexplained?: number;
  /** Set if the model's rate is higher, and `perDay` is the most that the observed elections allow. */
  readonly isBound?: true;
}

export interface FailoverFigures {
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: number | null;
  /** Fraction of leader crashes that lead to a split vote. */
  readonly splitVotes: number;
  /** Number of simulated crashes behind the figures. Undefined for those of a search. */
  readonly crashes?: number;
}

/** A setting's failover and stability with twice the latency, jitter and slower writes. See `onBadDay`. */
export interface BadDay extends FailoverFigures {
  /** Median duration of a durable write on that day. */
  readonly writeMs: number;
  /** Calculated elections per day against a healthy leader, if every day were like that. */
  readonly spuriousPerDay: number;
}

/** Whether a bad day has more spurious elections than the default goal allows. */
export function deposesLeaders({ spuriousPerDay }: Pick<BadDay, 'spuriousPerDay'>): boolean {
  return spuriousPerDay > DEFAULT_GOAL.spuriousPerDay;
}

/** The p99 downtime by which a downtime goal is judged: that of an idle or a busy leader, whichever is longer. */
export interface GoalDowntime {
  readonly p99Ms: number | null;
  /** The writes of that leader. 0 if the idle one is slower. */
  readonly writesPerSecond: number;
}

export interface Outlook extends FailoverFigures {
  /** Undefined without a downtime goal, and may be if `p99DowntimeMs` misses it already. */
  readonly forGoal?: GoalDowntime;
  readonly spurious: SpuriousRate;
  /**
   * The spurious elections per day in the recommendation's `hardship`, if it has one. Null if a majority then
   * replies too late.
   */
  readonly spuriousInHardship?: number | null;
  /** The longest pause of the leader that causes no election, provided that no heartbeat is lost or late. */
  readonly survivesPauseMs: number;
  readonly heartbeatsPerSecond: number;
}

export interface AdvicePoint extends Timeouts {
  readonly outlook: Outlook;
  readonly feasible: boolean;
}

export const GOAL_NAMES = ['p99DowntimeMs', 'spuriousPerDay', 'splitVotes', 'heartbeatsPerSecond'] as const;
export type GoalName = (typeof GOAL_NAMES)[number];

/** Whether a simulated result meets a goal. `unclear` means that the limit lies within the confidence interval. */
export type GoalVerdict = 'holds' | 'fails' | 'unclear';

export interface Verification {
  readonly elections: number;
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: Estimate;
  readonly splitVotes: Proportion;
  readonly verdicts: Readonly<Record<'p99DowntimeMs' | 'splitVotes', GoalVerdict>>;
}

/** The recommendation that would result from a different goal. */
export interface Alternative {
  /** A description of the alternative goal, such as "p99 downtime up to 1000 ms". */
  readonly instead: string;
  /** The best setting for the alternative goal, or null if that goal cannot be met either. */
  readonly point: AdvicePoint | null;
  /** Set if only a fragile range meets that goal. */
  readonly isFragile?: true;
}

/** The predicted performance with the recommended timing while the leader is in a given site. */
export interface LeaderOutlook {
  readonly site: string;
  readonly nodes: readonly NodeId[];
  /** Median time from a command's arrival at the leader until it is committed. */
  readonly commitMs: number | null;
  /** Set if CheckQuorum deposes a leader here, because its majority is too far away. `commitMs` is then null. */
  readonly stepsDown?: true;
  /** Median downtime after a leader in this site crashes. */
  readonly p50DowntimeMs: number | null;
  readonly p99DowntimeMs: number | null;
  /** Fraction of leader crashes in this site that lead to a split vote. */
  readonly splitVotes: number;
  /** The outlook if the whole site is lost. Null if the other sites have no majority. */
  readonly ifLost: SiteLossOutlook | null;
}

/** The failover when a site is lost together with the leader, and the state of the remaining cluster. */
export interface SiteLossOutlook extends FailoverFigures, Pick<LeaderOutlook, 'stepsDown'> {
  /** The number of further nodes that may fail. */
  readonly spareNodes: number;
  /** The remaining site that is closest to a majority. */
  readonly bestSite: string;
  /** Median commit latency with the leader in `bestSite`. */
  readonly commitMs: number | null;
}

export interface AdviceBase {
  readonly request: AdviceRequest;
  /** The binding goal: the one that constrains the recommendation most. */
  readonly binds: GoalName;
  readonly why: readonly string[];
  /** The predicted performance for each site as leader, best first. Empty if the environment has no `places`. */
  readonly leaders: readonly LeaderOutlook[];
  readonly assumptions: readonly string[];
}

/** The parts of a recommendation's sentence, which a window sets in different sizes. */
export interface TradeParts {
  /** Set if the advice is to keep the current range, without a condition. */
  readonly isPlainKeep?: boolean;
  /** The setting to use, such as "150–500 ms" or "Keep 150–300 ms". */
  readonly lead: string;
  /** A clause with the benefits and costs of that setting. */
  readonly effect: string;
  /** A sentence on the limits of the advice, or ''. */
  readonly proviso: string;
}

/** The recommended election timeout range for generic Raft, compared with the current one. */
export interface RangeAdvice {
  readonly current: AdvicePoint;
  /** The recommended setting. Equals `current` if that is as good; the closest trade-off if the goals cannot be met. */
  readonly recommended: AdvicePoint;
  /** The setting that meets the split-vote limit, if it costs too much downtime to be recommended. Otherwise null. */
  readonly forSplitLimit: AdvicePoint | null;
  /** The recommended setting on a bad day. Null if no range is recommended. */
  readonly badDay: BadDay | null;
  /** The failure case for which the minimum or the heartbeat is changed, if any. `--json` has released this name. */
  readonly hardship: FailureCase | null;
  /** The inputs to fix before the timeouts. Null unless the recommended range is a stopgap, or no range works. */
  readonly firstFix: FirstFix | null;
  /** The timeouts that suffice without the unstated traits. Null unless they change the recommendation. */
  readonly withoutTraits: WithoutTraits | null;
  /** A sentence stating the recommended range with its benefits and costs, and one on `withoutTraits`. */
  readonly trade: string;
  readonly tradeParts: TradeParts;
  /** Warnings about goals that are missed or costly to meet, shown before `trade`. */
  readonly warnings: readonly string[];
  /** Sentences that explain the choice of minimum timeout, heartbeat interval and range width. */
  readonly why: readonly string[];
}

export interface Recommendation extends RangeAdvice {
  /** The width below which ranges with the recommended minimum and heartbeat are fragile. At most that minimum. */
  readonly fragileWidthMs: number;
  /** A downtime goal that the recommended range meets, if it misses the stated one. */
  readonly reachableGoalMs?: number | undefined;
}

/** A single change to a cluster, other than its timeouts. */
export type Change = (
  | { readonly kind: 'pre-vote' | 'no-blocking-writes' }
  /** `nodes` includes the `added` ones. `sites` are those of the added nodes, in a cluster with sites. */
  | {
      readonly kind: 'voter';
      readonly nodes: number;
      readonly added: number;
      readonly sites?: readonly string[];
    }
  | { readonly kind: 'disk'; readonly writeMs: number }
) & {
  /** Set if CheckQuorum is turned on too, because the changed cluster could get stuck in a partition without it. */
  readonly checkQuorum?: true;
};

/** A change that is clearly better than the recommended range alone. */
export interface Improvement {
  readonly change: Change;
  /** The setting that is recommended for the changed cluster, with its figures. */
  readonly recommended: AdvicePoint;
}

/** A recommendation with the confidence intervals of its figures. `recommended.feasible` is false if one misses a goal. */
export interface Advice extends AdviceBase, RangeAdvice {
  readonly timing: Timing;
  readonly alternatives: readonly Alternative[];
  readonly verified: Verification;
  /** Caveats on the recommended range's split-vote rate. */
  readonly caveats: RateCaveats;
  readonly improvements: readonly Improvement[];
}

/** Compares a confidence interval with a goal's limit. A null bound lies above all simulated values. */
export function goalVerdict(
  { low, high }: { readonly low: number | null; readonly high: number | null },
  limit: number,
): GoalVerdict {
  if (high !== null && high <= limit) return 'holds';
  return low === null || low > limit ? 'fails' : 'unclear';
}

/** Returns true if the outlook meets the named goal or the goal's limit is null. An unknown value misses the goal. */
export function meets(goal: AdviceGoal, name: GoalName, outlook: Outlook): boolean {
  const limit = goal[name];
  const value = valueOf(outlook, name);
  return limit === null || (value !== null && value <= limit);
}

/** Returns the figure by which a goal is judged. */
export function valueOf(outlook: Outlook, name: GoalName): number | null {
  if (name === 'p99DowntimeMs' && outlook.forGoal !== undefined) return outlook.forGoal.p99Ms;
  return name === 'spuriousPerDay' ? outlook.spurious.perDay : outlook[name];
}

/** Returns the margin to a goal as ln(limit ÷ value): positive if the goal is met, negative if it is missed. */
export function room(goal: AdviceGoal, name: GoalName, outlook: Outlook): number {
  const limit = goal[name];
  if (limit === null) return Infinity;
  const value = valueOf(outlook, name);
  return value === null ? -Infinity : Math.log(limit / value);
}
