import { cached, LruCache } from '../../../shared/basics/cache';
import { LabError } from '../../../shared/basics/errors';
import { percentTick } from '../../../shared/basics/format';
import { canonical, same } from '../../../shared/basics/same';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { activeTraits, stating, withTraits, type TraitKey } from '../../../shared/cluster/traits';
import { withUsualJitter } from '../../../shared/delays/jitter';
import {
  DEFAULT_TIMEOUTS,
  GOAL_NAMES,
  goalsInForce,
  MAX_LOSS,
  meets,
  timeoutsOf,
  withTimeouts,
  type AdvicePoint,
  type RangeAdvice,
  type Recommendation,
  type Timeouts,
} from '../../../shared/predict/advice';
import type { RangeQuestion } from '../../../shared/predict/adviceInputs';
import { withoutLoad, type ClusterDescription } from '../../../shared/predict/description';
import { curedInstabilities, type FailureCase } from '../../../shared/predict/failureCase';
import { isSameSetting } from '../../../shared/predict/sameSetting';
import { unstatedTraits, type WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { isWorthChanging, splitsClearlyLess, type ComparedRange } from '../../../shared/results/rangeRule';
import { sendsWrites } from '../electionRules';
import { USUAL_SAMPLE } from '../failovers/predictedCrashes';
import { RangeModel } from './widths';
import { FINE } from '../failovers/crashSample';
import { RangeSearch, type Choice } from './rangeSearch';
import { recommendationInWords, tradeOf, type JitteredChoice, type Instabilities } from './rangeWords';
import { jitterCaveat } from '../rateCaveats';
import { causesOfElections } from '../removedInputs';
import type { SampleSize } from '../failovers/sampleSize';
import { badDayOf, withShownFigures } from '../shownFigures';

/** Maximum samples in the cached model, which bounds its memory to a few tens of MB. */
const MOST_SAMPLES = 600;

const models = new LruCache<RangeModel>(1);

/**
 * Returns what a model of a cluster's ranges depends on. Client load delays the failovers of all ranges alike, and the
 * nodes run alike whether a trait is unstated or ruled out.
 */
function forAnyRange(cluster: ClusterDescription): ClusterDescription {
  // Without the load, only this says whether the writes are sent as commands.
  const assumed = { ...cluster.assumed, writesPerSecond: !sendsWrites(cluster) };
  const running = withTraits(cluster, activeTraits(cluster));
  return { ...withoutLoad(withTimeouts(running, DEFAULT_TIMEOUTS)), assumed };
}

/** Caches the last cluster's model, as most requests only try another range in the same cluster. */
export function rangeModel(described: ClusterDescription): RangeModel {
  const cluster = forAnyRange(described);
  const key = canonical({ ...cluster, assumed: cluster.assumed.writesPerSecond });
  if ((models.get(key)?.samples ?? 0) > MOST_SAMPLES) models.set(key, new RangeModel(cluster));
  return cached(models, key, () => new RangeModel(cluster));
}

/** Returns a model for a variation of a cluster, which leaves the cached one to the tuning curves. */
export function uncachedModel(cluster: ClusterDescription): RangeModel {
  return new RangeModel(forAnyRange(cluster));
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
export function chooseRange(question: RangeQuestion, modelOf = rangeModel, size = FINE): Chosen {
  const { cluster } = question;
  const timeouts = timeoutsOf(cluster);
  if (hasNodeTimeouts(cluster)) throw new LabError('bad-argument', NO_RECOMMENDATION);
  if (cluster.loss > MAX_LOSS) {
    const reason = `timeouts do not compensate for more than ${percentTick(MAX_LOSS)} loss`;
    throw new LabError('bad-argument', noRange(reason).trade);
  }
  const goal = goalsInForce(question);
  const model = modelOf(cluster);
  const search = new RangeSearch(model, goal, timeouts, unstatedTraits(cluster));
  const choice = search.best(size);
  const current = search.point(timeouts, size);
  const ofCurrent = search.instabilitiesOf(current);
  const ifKept = { cured: [], left: ofCurrent, deciding: null };
  if (choice === null) {
    const recommended = { ...current, feasible: false };
    return { current, recommended, choice, lacksHeadroom: false, instabilities: ifKept };
  }
  const { point } = choice;
  const lacksHeadroom = !search.hasHeadroom(current) && search.hasHeadroom(point);
  const left = search.instabilitiesOf(point);
  const cured = curedInstabilities(ofCurrent, left);
  const isAllowed =
    current.minMs >= model.shortestMinMs &&
    !lacksHeadroom &&
    cured.length === 0 &&
    !search.isSteadier(point, current) &&
    GOAL_NAMES.every((name) => meets(goal, name, current.outlook) || !meets(goal, name, point.outlook));
  const keeps = isAllowed && !isWorthChanging(resultOf(current, model, size), resultOf(point, model, size));
  if (keeps) return { current, recommended: current, choice, lacksHeadroom, instabilities: ifKept };
  const instabilities = { cured, left, deciding: search.decidingInstability(point) };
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
  const current = withShownFigures(chosen.current, cluster, size);
  if (choice === null) {
    return {
      current,
      recommended: { ...current, feasible: false },
      forSplitLimit: null,
      badDay: null,
      hardship: null,
      withoutTraits: null,
      ...noRange('at every width, more than 1% of simulated crashes elect no leader'),
      warnings: ['No setting meets all goals here.'],
      why: [],
    };
  }
  const keeps = chosen.recommended === chosen.current;
  const recommended = keeps ? current : shown(chosen.recommended);
  const found = {
    current,
    recommended,
    forSplitLimit: choice.forSplitLimit && shown(choice.forSplitLimit),
    badDay: badDayOf(withTimeouts(cluster, recommended), limited),
    hardship: hardshipOf(instabilities),
    withoutTraits: withoutTraits(question, chosen.recommended),
  };
  const fragileWidthMs = (): number => rangeModel(cluster).fragileWidthMs(recommended);
  const keepsFragile = keeps && current.maxMs - current.minMs < fragileWidthMs();
  const words = recommendationInWords({
    ...found,
    fragileWidthMs,
    missed: GOAL_NAMES.filter((name) => !meets(goalsInForce(question), name, chosen.recommended.outlook)),
    point: choice.point,
    preferred: choice.point.maxMs > choice.preferred.maxMs ? shown(choice.preferred) : choice.preferred,
    widerOnBadDay: keepsFragile ? badDayOf(withTimeouts(cluster, choice.preferred), limited) : null,
    instabilities,
    unlowered: choice.unlowered ? shown(choice.unlowered) : null,
    goal: goalsInForce(question),
    shortestMinMs: rangeModel(cluster).shortestMinMs,
    lacksHeadroom,
    hasBlockingWrites: cluster.blockingWrites === true,
    areStallsAssumed: same(cluster.stalls, ASSUMED_STALLS),
    causes:
      keeps || meets(question.goal, 'spuriousPerDay', current.outlook) ? [] : causesOfElections(cluster),
    jittered: keeps ? choiceWithJitter(question, current) : null,
  });
  return { ...found, ...words };
}

/** Like `adviseRange`, with the width below which ranges are fragile. For a long minimum, that takes many simulations. */
export function recommendRange(question: RangeQuestion, size?: SampleSize): Recommendation {
  const advice = adviseRange(question, size);
  const { recommended, badDay } = advice;
  const model = rangeModel(question.cluster);
  return {
    ...advice,
    fragileWidthMs: badDay === null ? recommended.minMs : model.fragileWidthMs(recommended),
  };
}

/** Returns the failure case to name as the reason for a change. A usual day with an unstated trait is the plainest. */
function hardshipOf({ cured, deciding }: Instabilities): FailureCase | null {
  const usual = cured.find(({ kind }) => kind === 'usual-day');
  if (deciding !== null) return usual ?? cured[0] ?? deciding;
  return usual ?? (cured[0]?.traits === undefined ? null : cured[0]);
}

/** Returns what the user would be advised after ruling out the unstated traits; null if they change nothing. */
function withoutTraits(question: RangeQuestion, advised: Timeouts): WithoutTraits | null {
  const { cluster } = question;
  const unstated = unstatedTraits(cluster);
  const ruledOut = { ...cluster, ...stating(unstated, false) };
  const { minMs, maxMs, heartbeatMs } = chooseRange({ ...question, cluster: ruledOut }).recommended;
  const enough = { minMs, maxMs, heartbeatMs };
  if (isSameSetting(enough, advised)) return null;
  const searchWith = (trait: TraitKey): RangeSearch =>
    new RangeSearch(rangeModel(cluster), goalsInForce(question), timeoutsOf(cluster), [trait]);
  const alone = unstated.filter((trait) => searchWith(trait).isSteadier(advised, enough));
  return { ...enough, traits: alone.length > 0 ? alone : unstated };
}

/** Repeats the choice with the usual jitter, if the current range then splits clearly more votes; otherwise null. */
function choiceWithJitter(question: RangeQuestion, current: AdvicePoint): JitteredChoice | null {
  const { cluster } = question;
  const { withJitter: rate } = jitterCaveat(cluster);
  if (rate === undefined || !splitsClearlyLess(rate.splitVotes, current.outlook.splitVotes)) return null;
  const chosen = chooseRange({ ...question, cluster: withUsualJitter(cluster) }, uncachedModel);
  return chosen.choice && { rate, better: chosen.recommended === chosen.current ? null : chosen.recommended };
}

function resultOf(point: AdvicePoint, model: RangeModel, size: number): ComparedRange {
  const { p99DowntimeMs, splitVotes } = point.outlook;
  return p99DowntimeMs === null
    ? { p99Ms: Infinity, splitVotes }
    : { p99Ms: p99DowntimeMs, tailMs: model.estimate(point, size).tailMs, splitVotes };
}

function noRange(reason: string): Pick<RangeAdvice, 'trade' | 'tradeParts'> {
  return tradeOf({
    lead: 'No range is recommended',
    effect: `${reason}. Fix the network first`,
    proviso: '',
  });
}
