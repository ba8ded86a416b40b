import {
  timingAt,
  type Advice,
  type AdviceGoal,
  type AdviceRequest,
  type Alternative,
} from '../../shared/predict/advice';
import { binding, choose } from './chooseSetting';
import type { SettingJudge } from './settingJudge';
import { leadersAdvice } from './leaders';
import { recommend } from './recommend';
import type { VerifyBudget } from './verify';
import { assumptionsOf, goalInWords, whyFeasible, whyInfeasible } from './words';

/** Simulated for each width of the range; the 99th percentile then rests on its slowest eight. */
const ELECTIONS_A_WIDTH = 800;

/** The recommended range and heartbeat for these goals in this environment, with all that speaks for it. */
export function computeAdvice(request: AdviceRequest, budget: VerifyBudget): Advice {
  const startedMs = performance.now();
  const { goal, environment } = request;
  const { recommended, verified, judge } = recommend(request, ELECTIONS_A_WIDTH, budget);
  const alternatives = otherGoals(goal).map(([instead, other]) =>
    alternative(instead, judge.withGoal(other)),
  );
  const binds = binding(goal, recommended);
  const timing = timingAt(recommended, environment);
  return {
    request,
    recommended,
    timing,
    binds,
    why: recommended.feasible
      ? whyFeasible(recommended, binds, judge.splitWindowMs(recommended.maxMs - recommended.minMs))
      : whyInfeasible(goal, { recommended, verified }, alternatives, judge.shortestMinMs),
    alternatives,
    verified,
    leaders: leadersAdvice(request, timing),
    map: judge.map(),
    assumptions: assumptionsOf(request),
    tookMs: performance.now() - startedMs,
  };
}

/** One goal at a time made easier, and the downtime harder as well: what would each lead to? */
export function otherGoals(goal: AdviceGoal): readonly (readonly [string, AdviceGoal])[] {
  const { p99DowntimeMs, spuriousPerDay, splitVotes, heartbeatsPerSecond } = goal;
  const others: (readonly [Parameters<typeof goalInWords>[0], AdviceGoal])[] = [
    ['p99DowntimeMs', { ...goal, p99DowntimeMs: Math.max(5, p99DowntimeMs / 2) }],
    ['p99DowntimeMs', { ...goal, p99DowntimeMs: Math.min(120_000, 2 * p99DowntimeMs) }],
    ['spuriousPerDay', { ...goal, spuriousPerDay: 10 * spuriousPerDay }],
    ['splitVotes', { ...goal, splitVotes: Math.min(1, 5 * splitVotes) }],
  ];
  if (heartbeatsPerSecond !== null) {
    others.push(['heartbeatsPerSecond', { ...goal, heartbeatsPerSecond: 2 * heartbeatsPerSecond }]);
  }
  return others
    .filter(([name]) => goal[name] !== Infinity)
    .map(([name, other]) => [goalInWords(name, other), other]);
}

function alternative(instead: string, judge: SettingJudge): Alternative {
  const point = choose(judge.map(), judge);
  return { instead, point: point.feasible ? point : null };
}
