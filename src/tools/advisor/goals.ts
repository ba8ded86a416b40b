import {
  GOAL_NAMES,
  room,
  type AdviceGoal,
  type AdvicePoint,
  type GoalName,
} from '../../shared/predict/advice';
import { goalInWords } from '../../shared/predict/adviceFigures';

/** The share of each limit from which a goal counts as tight. The less certain a figure is, the lower the share. */
const TIGHT: Readonly<Record<GoalName, number>> = {
  p99DowntimeMs: 0.8,
  spuriousPerDay: 0.1,
  splitVotes: 0.5,
  heartbeatsPerSecond: 1,
};

/** The goal with the least room. */
export function binding(goal: AdviceGoal, { outlook }: AdvicePoint): GoalName {
  const left = (name: GoalName): number => room(goal, name, outlook) + Math.log(TIGHT[name]);
  return GOAL_NAMES.filter((name) => goal[name] !== Infinity).reduce((tightest, name) =>
    left(name) < left(tightest) ? name : tightest,
  );
}

/** The goals with one of them relaxed, or with a stricter downtime, each with the change in words. */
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
