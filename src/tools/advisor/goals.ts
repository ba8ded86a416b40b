import { GOAL_NAMES, room, type AdvicePoint, type GoalName } from '../../shared/predict/advice';
import type { AdviceGoal } from '../../shared/predict/adviceRequest';
import { goalInWords } from '../../shared/predict/adviceFigures';

/** Fraction of each goal's limit at which the goal counts as tight. Lower for less certain predictions. */
const TIGHT: Readonly<Record<GoalName, number>> = {
  p99DowntimeMs: 0.8,
  spuriousPerDay: 0.1,
  splitVotes: 0.5,
  heartbeatsPerSecond: 1,
};

/** Returns the binding goal: the one whose limit leaves the least margin at this setting. */
export function binding(goal: AdviceGoal, { outlook }: AdvicePoint): GoalName {
  const left = (name: GoalName): number => room(goal, name, outlook) + Math.log(TIGHT[name]);
  return GOAL_NAMES.filter((name) => goal[name] !== Infinity).reduce((tightest, name) =>
    left(name) < left(tightest) ? name : tightest,
  );
}

/** Returns variants of `goal` with one limit relaxed, or the downtime limit halved, each with a description. */
export function otherGoals(goal: AdviceGoal): readonly (readonly [string, AdviceGoal])[] {
  const { p99DowntimeMs, spuriousPerDay, splitVotes, heartbeatsPerSecond } = goal;
  const others: (readonly [GoalName, AdviceGoal])[] = [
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
