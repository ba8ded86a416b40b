import type { Proportion } from '../basics/estimates';
import type { NodeId } from '../basics/ids';
import type { Timing } from '../cluster/settings';
import type { Estimate } from '../results/runs/comparison';
import type { FailureCase } from './failureCase';
import type { FirstFix } from './firstFix';
import type { RateCaveats } from './rateCaveats';
import type { WithoutTraits } from './unstatedTraits';
import type { Timeouts } from './timeouts';
import { DEFAULT_GOAL, type AdviceGoal, type AdviceRequest } from './adviceRequest';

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
interface SiteLossOutlook extends FailoverFigures, Pick<LeaderOutlook, 'stepsDown'> {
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
