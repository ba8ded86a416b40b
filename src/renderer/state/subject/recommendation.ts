import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import type { LabApi } from '../../../shared/contract/calls';
import { GOAL_NAMES, meets, type Outlook } from '../../../shared/predict/advice';
import { goalsInForce } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/timeouts';
import { asRequested, type Goals } from '../../../shared/predict/goals';
import { liveRequest } from '../../../shared/predict/liveRequest';
import type { JudgedRange } from '../../../shared/predict/measuredRanges';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import type { WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs } from '../../../shared/systems/elections';
import { asSystemHasThem, systemSetting } from '../../../shared/systems/measured';
import { predictedVerdictInWords, provisoOf } from '../../../shared/verdict/predictedWords';
import type { VerdictWords } from '../../../shared/verdict/verdictWords';

export interface LiveRecommendation {
  readonly settings: ClusterSettings;
  /** Predicted downtime, split votes and spurious elections with `settings`. */
  readonly outlook: Outlook;
  readonly meetsGoals: boolean;
  /** The width below which ranges are fragile. Infinity if all are that end below twice their minimum. */
  readonly fragileWidthMs: number;
  readonly warnings: readonly string[];
  readonly verdict: VerdictWords;
  /** Whether the verdict keeps the current range without a condition, so that its proviso is the usual one. */
  readonly isPlainKeep: boolean;
  /** See `Recommendation`. */
  readonly reachableGoalMs?: number | undefined;
  /** A sentence on the limits of the advice, or ''. */
  readonly proviso: string;
  readonly withoutTraits: WithoutTraits | null;
  /**
   * Reason for changing the minimum timeout or heartbeat, for keeping a fragile range, or for another system's verdict
   * other than `keep`. Null if there is none, or the verdict gives it.
   */
  readonly reason: string | null;
  /** The whole advice for another system. Null for the built-in nodes, whose evidence takes longer. */
  readonly ofSystem: SystemAdvice | null;
}

export async function builtInRecommendation(
  lab: Pick<LabApi, 'recommend'>,
  settings: ClusterSettings,
  goals: Goals,
): Promise<LiveRecommendation> {
  const found = await lab.recommend({ settings, goals });
  const { current, recommended, warnings, why, hardship, withoutTraits, fragileWidthMs } = found;
  const changesTiming = !isSameMinAndHeartbeat(recommended, current);
  // A goal can call for a change that the first reason, on the minimum, does not explain.
  const reasons = goals.p99DowntimeMs === null ? why.slice(0, 1) : why;
  const isPlainlySlow = (current.outlook.p99DowntimeMs ?? 0) > (goals.p99DowntimeMs ?? Infinity);
  const isLoweredForGoal = isPlainlySlow && recommended.minMs < current.minMs;
  const needsReason =
    (changesTiming && !isLoweredForGoal) || recommended.maxMs - recommended.minMs < fragileWidthMs;
  return {
    settings: withTimeouts(settings, recommended),
    outlook: recommended.outlook,
    meetsGoals: recommended.feasible,
    fragileWidthMs: fragileWidthMs < recommended.minMs ? fragileWidthMs : Infinity,
    warnings,
    verdict: predictedVerdictInWords(found, goals),
    isPlainKeep: found.tradeParts.isPlainKeep === true,
    reachableGoalMs: found.reachableGoalMs,
    proviso: provisoOf(found),
    withoutTraits,
    reason: needsReason && hardship === null ? reasons.join(' ') || null : null,
    ofSystem: null,
  };
}

/** Requests the advice of `advise --for` for another system, with the live settings as its current configuration. */
export async function systemRecommendation(
  lab: Pick<LabApi, 'advise'>,
  system: MeasuredSystem,
  settings: ClusterSettings,
  goals: Goals,
): Promise<LiveRecommendation> {
  const present = systemSetting(system, settings);
  if ('problem' in present) throw new Error(present.problem);
  // A system without timeout options has no configuration to read.
  const text = SYSTEMS[system].needs === null ? undefined : present.text;
  const advice = await lab.advise({ ...liveRequest({ ...settings, system }, goals), present: text });
  if (!('verdict' in advice)) throw new Error('The advisor gave no verdict for this system.');
  const changes = advice.change.length > 0;
  const { setting, point } = changes ? advice.advised : advice.present;
  const { heartbeatMs, preVote } = setting.elections;
  const electionTimeoutMinMs = configuredTimeoutMs(setting.elections);
  return {
    settings: changes
      ? asSystemHasThem(system, { ...settings, electionTimeoutMinMs, heartbeatMs, preVote })
      : settings,
    outlook: point.outlook,
    meetsGoals: point.feasible,
    fragileWidthMs: 0,
    warnings: advice.givenUp === null ? [] : [advice.givenUp],
    verdict: {
      headline: advice.headline,
      why: `The advisor’s verdict for ${advice.description.name}${changes ? '' : ` (${setting.inShort})`}.`,
    },
    isPlainKeep: false,
    ofSystem: advice,
    proviso: '',
    withoutTraits: null,
    // The later sentences quote the advisor's downtimes, which can assume another disk and load than the card's figure.
    reason: advice.verdict === 'keep' ? null : (advice.why[0] ?? null),
  };
}

/** Returns a recommendation in the form in which it can be judged against measured ranges. */
export function predictedRange({ settings, outlook }: LiveRecommendation, goals: Goals): JudgedRange {
  const goal = goalsInForce(asRequested(goals));
  const exactly = (value: number) => ({ value, low: value, high: value });
  return {
    id: 'predicted',
    timeouts: timeoutsOf(settings),
    splits: exactly(outlook.splitVotes),
    p99: exactly(outlook.p99DowntimeMs ?? Infinity),
    p50Ms: outlook.p50DowntimeMs ?? Infinity,
    risk: null,
    // A fragile range is recommended only if it is kept, and then takes part on its figures.
    isFragile: false,
    missed: GOAL_NAMES.filter(
      (name) =>
        name !== 'spuriousPerDay' && (goal[name] ?? Infinity) < Infinity && !meets(goal, name, outlook),
    ),
    downtimeGoalMs: goals.p99DowntimeMs ?? undefined,
  };
}
