import { LabError } from '../../../shared/basics/errors';
import { percentTick } from '../../../shared/basics/format';
import { same } from '../../../shared/basics/same';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { stating } from '../../../shared/cluster/traits';
import { withUsualJitter } from '../../../shared/delays/jitter';
import { MAX_LOSS } from '../../../shared/delays/measured';
import {
  GOAL_NAMES,
  meets,
  type AdvicePoint,
  type Outlook,
  type RangeAdvice,
  type Recommendation,
} from '../../../shared/predict/advice';
import { FAILOVER_GOALS, goalsInForce } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import type { RangeQuestion } from '../../../shared/predict/adviceInputs';
import type { ClusterDescription } from '../../../shared/predict/description';
import { curedInstabilities, type FailureCase, type Instability } from '../../../shared/predict/failureCase';
import { isSameSetting } from '../../../shared/predict/sameSetting';
import { unstatedTraits, type WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { isWorthChanging, splitsClearlyLess, type ComparedRange } from '../../../shared/results/rangeRule';
import { recommendationInWords, tradeOf, type JitteredChoice, type Instabilities } from './rangeWords';
import { jitterCaveat } from '../rateCaveats';
import { causesOfElections } from '../removedInputs';
import { badDayOf, goalDowntime, withShownFigures } from '../shownFigures';
import type { ClusterModel } from '../clusterModel';
import { explorerOf, MEDIUM, USUAL_SAMPLE, type SampleSize } from '../failovers/sampleSize';
import { reachableGoalMs } from './downtimeGoal';
import { fixForNoRange, fixForStopgap } from './firstFix';
import { fragileWidthMs, isFragile } from './fragility';
import { choiceForGoal } from './goalSearch';
import { pointAt, usualChoice, type Choice } from './rangeSearch';
import { StabilityRule, usualVoteMs } from './stabilityRule';
import { splitShare } from './widths';

/** Standard errors by which each of two ranges may be better or worse than a medium sample shows. */
const BEYOND_DOUBT = 1.5;

/** @param unstated the traits for both values of which timeouts must hold */
export function ruleFor(question: RangeQuestion, unstated = unstatedTraits(question.cluster)): StabilityRule {
  return new StabilityRule(question.cluster, goalsInForce(question), unstated);
}

/** The outcome of the search, with the search's own figures. */
interface Chosen extends Pick<RangeAdvice, 'current' | 'recommended'> {
  /** Null if no range elects a leader after 99% of crashes. */
  readonly choice: Choice | null;
  /** Whether the current timeouts lack the headroom for a stated stall that the new ones have. */
  readonly lacksHeadroom: boolean;
  readonly instabilities: Instabilities;
}

/**
 * Chooses the timeouts for plain Raft on fixed random numbers, so that the choice depends only on the question.
 *
 * @param size the largest sample of the search
 * @throws LabError `bad-argument` for ranges per node, or a loss above `MAX_LOSS`
 */
export function chooseRange(question: RangeQuestion, size = USUAL_SAMPLE): Chosen {
  const { cluster } = question;
  const timeouts = timeoutsOf(cluster);
  if (hasNodeTimeouts(cluster)) throw new LabError('bad-argument', NO_RECOMMENDATION);
  if (cluster.loss > MAX_LOSS) {
    const reason = `timeouts do not compensate for more than ${percentTick(MAX_LOSS)} loss. Fix the network first`;
    throw new LabError('bad-argument', noRange(reason).trade);
  }
  const rule = ruleFor(question);
  const { goal, model } = rule;
  const hasDowntimeGoal = goal.p99DowntimeMs < Infinity;
  const choice = (hasDowntimeGoal ? choiceForGoal : usualChoice)(rule, size);
  const isJudgedByCrashes = FAILOVER_GOALS.some((name) => goal[name] < Infinity);
  const current = pointAt(rule, timeouts, isJudgedByCrashes ? size : explorerOf(size));
  const ofCurrent = rule.instabilitiesOf(current);
  const ifKept = { cured: [], left: ofCurrent, deciding: null };
  if (choice === null) {
    const recommended = { ...current, feasible: false };
    return { current, recommended, choice, lacksHeadroom: false, instabilities: ifKept };
  }
  const { point } = choice;
  const lacksHeadroom = !rule.hasHeadroom(current) && rule.hasHeadroom(point);
  const left = rule.instabilitiesOf(point);
  const cured = curedInstabilities(ofCurrent, left);
  const isFragileAt = (at: Timeouts): boolean => isFragile(withTimeouts(cluster, at));
  const mayReplaceFragile = hasDowntimeGoal && point.feasible && left.length <= ofCurrent.length;
  const isAllowed =
    current.minMs >= rule.shortestMinMs &&
    !lacksHeadroom &&
    cured.length === 0 &&
    !rule.isSteadier(point, current) &&
    GOAL_NAMES.every((name) => meets(goal, name, current.outlook) || !meets(goal, name, point.outlook)) &&
    !(mayReplaceFragile && isFragileAt(current) && !isFragileAt(point));
  // Only a goal that is missed justifies a lower minimum.
  const isEnough = current.feasible && point.minMs < current.minMs;
  const keeps = isAllowed && (isEnough || !isClearlyBetter(point, current, model, size));
  if (keeps) return { current, recommended: current, choice, lacksHeadroom, instabilities: ifKept };
  const instabilities = { cured, left, deciding: rule.decidingInstability(point) };
  const feasible = current.feasible && cured.length === 0;
  return { current: { ...current, feasible }, recommended: point, choice, lacksHeadroom, instabilities };
}

/**
 * Recommends an election timeout range for plain Raft. Used by the Live screen, `predict` and the advisor.
 *
 * @param size the sample behind the current range's figures. Those of other ranges have the default budget.
 * @throws LabError `bad-argument` for ranges per node, or a loss above `MAX_LOSS`
 */
export function adviseRange(question: RangeQuestion, size: SampleSize = USUAL_SAMPLE): RangeAdvice {
  const { cluster } = question;
  const { choice, lacksHeadroom, instabilities, ...chosen } = chooseRange(question);
  const limited = { ...size, budgetEvents: undefined };
  const shown = (point: AdvicePoint): AdvicePoint => withShownFigures(point, cluster, limited);
  const rule = ruleFor(question);
  const { goal } = rule;
  const hardship = hardshipOf(instabilities, rule);
  const withHardship = (point: AdvicePoint): AdvicePoint =>
    hardship === null
      ? point
      : { ...point, outlook: { ...point.outlook, spuriousInHardship: rule.perDayIn(hardship, point) } };
  const withGoal = (point: AdvicePoint): AdvicePoint =>
    goal.p99DowntimeMs === Infinity || point !== chosen.recommended || point.heartbeatMs > point.minMs
      ? point
      : {
          ...point,
          outlook: { ...point.outlook, forGoal: goalDowntime(withTimeouts(cluster, point), limited) },
        };
  const current = withHardship(withShownFigures(withGoal(chosen.current), cluster, size));
  if (choice === null) {
    return {
      current,
      recommended: { ...current, feasible: false },
      forSplitLimit: null,
      badDay: null,
      hardship: null,
      firstFix: fixForNoRange(rule),
      withoutTraits: null,
      ...noRange('at every width, more than 1% of simulated crashes elect no leader'),
      warnings: ['No setting meets all goals here.'],
      why: [],
    };
  }
  const keeps = chosen.recommended === chosen.current;
  const recommended = keeps ? current : withHardship(shown(withGoal(chosen.recommended)));
  const enough = withoutTraits(question, chosen.recommended);
  const found = {
    current,
    recommended,
    forSplitLimit: choice.forSplitLimit && withHardship(shown(choice.forSplitLimit)),
    badDay: badDayOf(withTimeouts(cluster, recommended), limited),
    hardship,
    firstFix: fixForStopgap(rule, recommended, enough),
    withoutTraits: enough,
  };
  const isFragileAt = (timeouts: Timeouts): boolean => isFragile(withTimeouts(cluster, timeouts));
  const keepsFragile = keeps && isFragileAt(current);
  const words = recommendationInWords({
    ...found,
    fragileWidthMs: () => fragileWidthMs(recommended, cluster),
    isFragileAt,
    missed: GOAL_NAMES.filter((name) => !meets(goal, name, chosen.recommended.outlook)),
    point: choice.point,
    preferred: choice.point.maxMs > choice.preferred.maxMs ? shown(choice.preferred) : choice.preferred,
    widerOnBadDay: keepsFragile ? badDayOf(withTimeouts(cluster, choice.preferred), limited) : null,
    instabilities,
    withoutGoal: () => shown(chooseRange(withoutDowntimeGoal(question)).recommended),
    goal,
    shortestMinMs: usualVoteMs(cluster),
    lacksHeadroom,
    hasBlockingWrites: cluster.blockingWrites === true,
    areStallsAssumed: same(cluster.stalls, ASSUMED_STALLS),
    causes:
      keeps || meets(question.goal, 'spuriousPerDay', current.outlook) ? [] : causesOfElections(cluster),
    jittered: keeps ? choiceWithJitter(question, current) : null,
  });
  return { ...found, ...words };
}

/** Like `adviseRange`, with the figures that only the window shows. */
export function recommendRange(question: RangeQuestion, size?: SampleSize): Recommendation {
  const advice = adviseRange(question, size);
  const { recommended, badDay } = advice;
  const missesGoal = badDay !== null && missesDowntimeGoal(question, recommended.outlook);
  return {
    ...advice,
    fragileWidthMs: fragileWidthOf(advice, question.cluster),
    reachableGoalMs: missesGoal
      ? reachableGoalMs(withTimeouts(question.cluster, recommended), USUAL_SAMPLE)
      : undefined,
  };
}

/** See `Recommendation.fragileWidthMs`. For a long minimum, it takes many simulations. */
export function fragileWidthOf({ recommended, badDay }: RangeAdvice, cluster: ClusterDescription): number {
  return badDay === null ? recommended.minMs : fragileWidthMs(recommended, cluster);
}

/** Returns the failure case to name as the reason for a change. A usual day with an unstated trait is the plainest. */
function hardshipOf({ cured, deciding }: Instabilities, rule: StabilityRule): FailureCase | null {
  const usual = cured.find(({ kind }) => kind === 'usual-day');
  if (usual !== undefined || deciding === null) return usual ?? null;
  if (rule.model.spurious().rate(rule.model.rulesAt(rule.current)).perDay <= rule.goal.spuriousPerDay)
    return cured[0] ?? deciding;
  // Timeouts that fail as the nodes run fail in every case, so only the deciding one says what the change is for.
  const { traits } = deciding;
  if (traits === undefined) return deciding;
  const usualDay = { kind: 'usual-day', traits } as const;
  const instability: Instability = {
    ...usualDay,
    spuriousPerDay: rule.perDayIn(usualDay, rule.current) ?? 0,
  };
  return instability;
}

export function missesDowntimeGoal(question: RangeQuestion, outlook: Outlook): boolean {
  const goal = goalsInForce(question);
  return goal.p99DowntimeMs < Infinity && !meets(goal, 'p99DowntimeMs', outlook);
}

function withoutDowntimeGoal(question: RangeQuestion): RangeQuestion {
  return { ...question, statedGoals: question.statedGoals?.filter((name) => name !== 'p99DowntimeMs') };
}

/** Returns what the user would be advised after ruling out the unstated traits; null if they change nothing, or too little for a downtime goal. */
function withoutTraits(question: RangeQuestion, advised: Timeouts): WithoutTraits | null {
  const { cluster } = question;
  const unstated = unstatedTraits(cluster);
  const ruledOut = { ...cluster, ...stating(unstated, false) };
  const { minMs, maxMs, heartbeatMs, outlook } = chooseRange({ ...question, cluster: ruledOut }).recommended;
  const enough = { minMs, maxMs, heartbeatMs };
  if (isSameSetting(enough, advised) || missesDowntimeGoal(question, outlook)) return null;
  const alone = unstated.filter((trait) => ruleFor(question, [trait]).isSteadier(advised, enough));
  return { ...enough, traits: alone.length > 0 ? alone : unstated };
}

/** Repeats the choice with the usual jitter, if the current range then splits clearly more votes; otherwise null. */
function choiceWithJitter(question: RangeQuestion, current: AdvicePoint): JitteredChoice | null {
  const { cluster } = question;
  const { withJitter: rate } = jitterCaveat(cluster);
  if (rate === undefined || !splitsClearlyLess(rate.splitVotes, current.outlook.splitVotes)) return null;
  const chosen = chooseRange({ ...question, cluster: withUsualJitter(cluster) });
  return chosen.choice && { rate, better: chosen.recommended === chosen.current ? null : chosen.recommended };
}

/**
 * Whether a range is worth changing to. A medium sample decides if it leaves no doubt. A range that splits clearly fewer
 * votes is not rejected for a p99 that only chance may have made too long.
 */
function isClearlyBetter(point: Timeouts, current: Timeouts, model: ClusterModel, size: SampleSize): boolean {
  if (current.heartbeatMs > current.minMs) return true;
  const [atBest, atWorst] = [BEYOND_DOUBT, -BEYOND_DOUBT].map((errors) =>
    isWorthChanging(
      model.crashesAt(current, MEDIUM).compared(errors),
      model.crashesAt(point, MEDIUM).compared(-errors),
    ),
  );
  if (atBest === atWorst) return atBest === true;
  const resultOf = (timeouts: Timeouts): ComparedRange => ({
    ...model.crashesAt(timeouts, size).compared(),
    splitVotes: splitShare(model, timeouts, size),
  });
  const [from, to] = [resultOf(current), resultOf(point)];
  const errors = splitsClearlyLess(from.splitVotes, to.splitVotes) ? -1 : 0;
  return isWorthChanging(from, { ...to, p99Ms: model.crashesAt(point, size).p99Ms(errors) });
}

function noRange(reason: string): Pick<RangeAdvice, 'trade' | 'tradeParts'> {
  return tradeOf({
    lead: 'No range is recommended',
    effect: reason,
    proviso: '',
  });
}
