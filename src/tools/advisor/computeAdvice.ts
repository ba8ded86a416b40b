import { inSeries } from '../../shared/basics/format';
import {
  FAILOVER_GOALS,
  goalsInForce,
  timingAt,
  type Advice,
  type AdviceRequest,
  type Alternative,
} from '../../shared/predict/advice';
import { goalInWords } from '../../shared/predict/adviceFigures';
import { recommendRange } from '../../lab/predict/recommendRange';
import { binding, otherGoals } from './goals';
import { leadersAdvice } from './leaders';
import { slowDiskWarning } from './slowDisk';
import { verify, type VerifyBudget } from './verify';
import { assumptionsOf } from './words';

/** Recommends a timeout range and heartbeat interval for the request's goals, and verifies them by simulation. */
export function computeAdvice(request: AdviceRequest, budget: VerifyBudget): Advice {
  const goal = goalsInForce(request);
  const recommendation = recommendRange(request);
  const { recommended, forSplitLimit, warnings, why } = recommendation;
  const verified = verify(request, recommended, budget);
  const refuted = recommended.feasible
    ? FAILOVER_GOALS.filter((name) => goal[name] < Infinity && verified.verdicts[name] === 'fails')
    : [];
  const alternatives = otherGoals(goal).map(([instead, other]): Alternative => {
    const point = recommendRange({ ...request, goal: other }).recommended;
    return { instead, point: point.feasible ? point : null };
  });
  const feasible = recommended.feasible && refuted.length === 0;
  const timing = timingAt(recommended, request.environment);
  return {
    ...recommendation,
    request,
    recommended: { ...recommended, feasible },
    timing,
    binds: binding(goal, recommended),
    warnings: [
      ...warnings,
      ...refuted.map((name) => `The check does not confirm the prediction of ${goalInWords(name, goal)}.`),
      ...(forSplitLimit === null ? [] : ['If that is acceptable, state a downtime goal that allows it.']),
      slowDiskWarning(request),
    ].filter((warning) => warning !== null),
    why: feasible || forSplitLimit !== null ? why : [...why, wayOut(alternatives)],
    alternatives,
    verified,
    leaders: leadersAdvice(request, timing),
    assumptions: assumptionsOf(request),
  };
}

function wayOut(alternatives: readonly Alternative[]): string {
  const helpful = alternatives.flatMap(({ instead, point }) => (point === null ? [] : instead));
  return helpful.length > 0
    ? `It is enough to allow ${inSeries(helpful, 'or')}.`
    : 'Relaxing a single goal is not enough: improve the environment, or relax several goals.';
}
