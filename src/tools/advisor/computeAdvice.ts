import { inSeries } from '../../shared/basics/format';
import { ascending } from '../../shared/basics/quantile';
import { siteLossWarning } from '../../shared/delays/siteLoss';
import {
  FAILOVER_GOALS,
  goalsInForce,
  timingAt,
  withTimeouts,
  type Advice,
  type AdvicePoint,
  type AdviceRequest,
  type AdviceGoal,
  type Alternative,
  type Verification,
} from '../../shared/predict/advice';
import { adviceQuestion, describeAdvised } from '../../shared/predict/adviceEnvironment';
import { goalInWords } from '../../shared/predict/adviceFigures';
import type { ClusterDescription } from '../../shared/predict/description';
import { episodeWarning } from '../../shared/predict/episodeWarning';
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

/** Recommends a timeout range and heartbeat interval for the request's goals, with a verdict on each goal. */
export function computeAdvice(request: AdviceRequest): Advice {
  const { environment, seed } = request;
  const question = adviceQuestion(request);
  const goal = goalsInForce(request);
  const size = { ...USUAL_SAMPLE, seed };
  const recommendation = adviseRange(question, size);
  const { recommended, forSplitLimit, warnings, current } = recommendation;
  const why = [...recommendation.why, ...assumedCause(request, current)];
  const advised = withTimeouts(question.cluster, recommended);
  const verified = verifiedAt(advised, goal, size);
  const refuted = recommended.feasible
    ? FAILOVER_GOALS.filter((name) => goal[name] < Infinity && verified.verdicts[name] === 'fails')
    : [];
  const alternatives = otherGoals(goal).map(([instead, other]): Alternative => {
    const point = chooseRange({ ...question, goal: other }).recommended;
    return { instead, point: point.feasible ? withShownFigures(point, advised, size) : null };
  });
  const feasible = recommended.feasible && refuted.length === 0;
  const timing = timingAt(recommended, environment);
  return {
    ...recommendation,
    request,
    recommended: { ...recommended, feasible },
    timing,
    binds: binding(goal, recommended),
    warnings: [
      siteLossWarning(environment),
      ...warnings,
      ...refuted.map((name) => `The simulated crashes miss the goal of ${goalInWords(name, goal)}.`),
      ...(forSplitLimit === null ? [] : ['If that is acceptable, state a downtime goal that allows it.']),
      slowDiskWarning(request),
      episodeWarning(request.evidence?.episode, {
        survivesPauseMs: recommended.outlook.survivesPauseMs,
        currentPauseMs: current.outlook.survivesPauseMs,
        stall: environment.stalls.duration,
        field: 'Mean stall duration',
      }),
      ...linkWarnings(request),
    ].filter((warning) => warning !== null),
    why: feasible || forSplitLimit !== null ? why : [...why, wayOut(alternatives)],
    alternatives,
    verified,
    caveats: rateCaveatsOf(advised),
    improvements: improvementsFor(question, recommended, size),
    leaders: leadersAdvice(request, timing),
    assumptions: assumptionsOf(request, recommendation.withoutTraits),
  };
}

/** Judges the goals by the crashes behind the shown figures, and a downtime goal by those of the slower leader. */
function verifiedAt(cluster: ClusterDescription, goal: AdviceGoal, size: SampleSize): Verification {
  const of = (leader: ClusterDescription): Verification => {
    const { summary, downtimesMs = [] } = crashesIfAny(leader, size) ?? {};
    const { trials: crashes = 0, capped = 0, splitVoteRate } = summary ?? {};
    return verificationOf(goal, ascending(downtimesMs), {
      crashes,
      split: splitVoteRate?.successes ?? 0,
      capped,
    });
  };
  return goal.p99DowntimeMs === Infinity
    ? of(cluster)
    : withDowntimeOf(of(slowerLeader(cluster, size)), of(cluster));
}

/** Returns a remark if the current timeouts are unstable because of an input that nobody gave. */
function assumedCause(request: AdviceRequest, { outlook: { spurious } }: AdvicePoint): string[] {
  if (spurious.perDay <= request.goal.spuriousPerDay) return [];
  const { assumption, remedy } = modeledCause(causesOfElections(describeAdvised(request)), request);
  return assumption === undefined ? [] : [remedy];
}

function wayOut(alternatives: readonly Alternative[]): string {
  const helpful = alternatives.flatMap(({ instead, point }) => (point === null ? [] : instead));
  return helpful.length > 0
    ? `It is enough to allow ${inSeries(helpful, 'or')}.`
    : 'Relaxing a single goal is not enough: improve the environment, or relax several goals.';
}
