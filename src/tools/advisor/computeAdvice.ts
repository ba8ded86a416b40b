import { inSeries } from '../../shared/basics/format';
import { ascending } from '../../shared/basics/quantile';
import { isNone } from '../../shared/delays/distribution';
import { siteLossWarning } from '../../shared/delays/siteLoss';
import type { Advice, AdvicePoint, Alternative, Verification } from '../../shared/predict/advice';
import {
  FAILOVER_GOALS,
  goalsInForce,
  type AdviceRequest,
  type AdviceGoal,
} from '../../shared/predict/adviceRequest';
import { timingAt, withTimeouts } from '../../shared/predict/timeouts';
import { describeAdvised } from '../../shared/predict/adviceEnvironment';
import { goalInWords } from '../../shared/predict/adviceFigures';
import type { ClusterDescription } from '../../shared/predict/description';
import { episodeWarning } from '../../shared/predict/episodeWarning';
import { isSameSetting } from '../../shared/predict/sameSetting';
import { isFragile } from '../../lab/predict/choice/fragility';
import { improvementsFor } from '../../lab/predict/choice/improvements';
import { rateCaveatsOf } from '../../lab/predict/rateCaveats';
import { adviseRange, chooseRange } from '../../lab/predict/choice/recommendRange';
import { causesOfElections } from '../../lab/predict/removedInputs';
import { crashesIfAny, slowerLeader, withShownFigures } from '../../lab/predict/shownFigures';
import { modeledCause } from './causes';
import { binding, otherGoals } from './goals';
import { leadersAdvice } from './leaders';
import { linkWarnings } from './linkWords';
import { slowDiskWarning } from './slowDisk';
import { verificationOf, withDowntimeOf } from './verify';
import { assumptionsOf } from './words';
import { USUAL_SAMPLE, type SampleSize } from '../../lab/predict/failovers/sampleSize';

/** The part of the advice that `predict` gives too. The rest is evidence, which takes longer. */
export interface RangeAnswer extends Omit<Advice, 'alternatives' | 'caveats' | 'leaders' | 'assumptions'> {
  /** Warnings about the cluster that no range answers. They come before the range's own. */
  readonly alerts: readonly string[];
  /** Warnings about inputs that are slow, unused or only assumed. */
  readonly remarks: readonly string[];
}

/** Recommends a timeout range and heartbeat interval for the request's goals, with a verdict on each goal. */
export function computeAdvice(request: AdviceRequest): Advice {
  const cluster = describeAdvised(request);
  const size = { ...USUAL_SAMPLE, seed: request.seed };
  return withEvidence(rangeAnswer(request, cluster, size), cluster, size);
}

/**
 * @param cluster the whole statement, of which the request's environment may have only a part
 * @param size the sample behind the figures
 * @throws LabError as `adviseRange` does
 */
export function rangeAnswer(
  request: AdviceRequest,
  cluster: ClusterDescription,
  size: SampleSize,
): RangeAnswer {
  const question = { ...request, cluster };
  const goal = goalsInForce(request);
  const recommendation = adviseRange(question, size);
  const { recommended, forSplitLimit, warnings, current } = recommendation;
  const limited = { ...size, budgetEvents: undefined };
  const verified = verifiedAt(
    withTimeouts(cluster, recommended),
    recommended,
    goal,
    isSameSetting(recommended, current) ? size : limited,
  );
  const refuted = recommended.feasible
    ? FAILOVER_GOALS.filter((name) => goal[name] < Infinity && verified.verdicts[name] === 'fails')
    : [];
  return {
    ...recommendation,
    request,
    recommended: { ...recommended, feasible: recommended.feasible && refuted.length === 0 },
    timing: timingAt(recommended, request.environment),
    binds: binding(goal, recommended),
    warnings: [
      ...warnings,
      ...refuted.map((name) => `The simulated crashes miss the goal of ${goalInWords(name, goal)}.`),
      ...(forSplitLimit === null ? [] : ['If that is acceptable, state a downtime goal that allows it.']),
    ],
    alerts: [
      siteLossWarning(cluster),
      episodeWarning(request.evidence?.episode, {
        survivesPauseMs: recommended.outlook.survivesPauseMs,
        currentPauseMs: current.outlook.survivesPauseMs,
        stall: cluster.stalls.duration,
      }),
    ].filter((warning) => warning !== null),
    remarks: [slowDiskWarning(request), ...linkWarnings(request)].filter((warning) => warning !== null),
    why: [...recommendation.why, ...assumedCause(request, cluster, current)],
    verified,
    improvements: improvementsFor(question, recommended, limited),
  };
}

export function withEvidence(
  { alerts, remarks, ...answer }: RangeAnswer,
  cluster: ClusterDescription,
  size: SampleSize,
): Advice {
  const { request, recommended, forSplitLimit, timing, why } = answer;
  const advised = withTimeouts(cluster, recommended);
  const limited = { ...size, budgetEvents: undefined };
  const alternatives = otherGoals(goalsInForce(request)).map(([instead, goal]): Alternative => {
    const point = chooseRange({ ...request, goal, cluster }).recommended;
    if (!point.feasible) return { instead, point: null };
    const isOnlyFragile = goal.p99DowntimeMs < Infinity && isFragile(withTimeouts(cluster, point));
    return {
      instead,
      point: withShownFigures(point, advised, limited),
      ...(isOnlyFragile && { isFragile: true }),
    };
  });
  return {
    ...answer,
    warnings: [...alerts, ...answer.warnings, ...remarks],
    why: recommended.feasible || forSplitLimit !== null ? why : [...why, wayOut(alternatives)],
    alternatives,
    caveats: rateCaveatsOf(advised),
    leaders: leadersAdvice(request, timing),
    assumptions: [...assumptionsOf(request, answer.withoutTraits), ...leftOutOfSites(cluster)],
  };
}

/** Names the settings that the tables of sites do not take. */
function leftOutOfSites({
  places,
  down,
  candidateTimeout,
  timerNoise,
  timerQuantumMs,
}: ClusterDescription): string[] {
  const isPlain =
    down.length === 0 && candidateTimeout === null && isNone(timerNoise) && timerQuantumMs === 0;
  return places && !isPlain
    ? [
        'The tables of sites assume that all nodes run, with punctual timers and one range for candidates and followers.',
      ]
    : [];
}

/** Judges the goals by the crashes behind the shown figures, and a downtime goal by those of the slower leader. */
function verifiedAt(
  cluster: ClusterDescription,
  { outlook }: AdvicePoint,
  goal: AdviceGoal,
  size: SampleSize,
): Verification {
  const { summary, downtimesMs = [] } = crashesIfAny(cluster, size) ?? {};
  const { trials: crashes = 0, capped = 0, splitVoteRate } = summary ?? {};
  const shown = verificationOf(goal, ascending(downtimesMs), {
    crashes,
    split: splitVoteRate?.successes ?? 0,
    capped,
  });
  if (outlook.forGoal === undefined) return shown;
  const slower = slowerLeader(cluster, size).crashes;
  const deciding = verificationOf(goal, ascending(slower.endedMs), slower);
  // Under a stated load, the shown crashes may be the Raft core's, which can refute the model.
  const isRefuted = shown.verdicts.p99DowntimeMs === 'fails' && deciding.verdicts.p99DowntimeMs !== 'fails';
  return isRefuted ? shown : withDowntimeOf(deciding, shown);
}

/** Returns a remark if the current timeouts are unstable because of an input that nobody gave. */
function assumedCause(
  request: AdviceRequest,
  cluster: ClusterDescription,
  { outlook: { spurious } }: AdvicePoint,
): string[] {
  if (spurious.perDay <= request.goal.spuriousPerDay) return [];
  const { assumption, remedy } = modeledCause(causesOfElections(cluster), request);
  return assumption === undefined ? [] : [remedy];
}

function wayOut(alternatives: readonly Alternative[]): string {
  const helpful = alternatives.flatMap(({ instead, point }) => (point === null ? [] : instead));
  return helpful.length > 0
    ? `It is enough to allow ${inSeries(helpful, 'or')}.`
    : 'Relaxing a single goal is not enough: improve the environment, or relax several goals.';
}
