import type { Counts } from '../basics/estimates';
import { verdictOn } from '../results/target';
import { GOAL_NAMES, type GoalName } from './advice';
import type { Goals } from './goals';
import type { JudgedRange } from './measuredRanges';

/** Adds to a measured range the goals that it misses. The limit on spurious elections is part of its `risk`. */
export function judgedByGoals(range: JudgedRange, splits: Counts, nodes: number, goals: Goals): JudgedRange {
  const { p99DowntimeMs, splitVotes, heartbeatsPerSecond } = goals;
  const isMissed: Partial<Record<GoalName, boolean>> = {
    p99DowntimeMs: p99DowntimeMs !== null && missesDowntime(range, p99DowntimeMs),
    splitVotes: splitVotes !== null && verdictOn(splits, splitVotes) !== 'met',
    heartbeatsPerSecond:
      ((nodes - 1) * 1000) / range.timeouts.heartbeatMs > (heartbeatsPerSecond ?? Infinity),
  };
  return {
    ...range,
    missed: GOAL_NAMES.filter((name) => isMissed[name]),
    downtimeGoalMs: p99DowntimeMs ?? undefined,
  };
}

/** Returns undefined if only the prediction says that the range meets the downtime goal, against its measured p99. */
export function meetsGoals({
  risk,
  missed = [],
  p99,
  downtimeGoalMs = Infinity,
}: JudgedRange): boolean | undefined {
  if (risk === 'unstable' || missed.length > 0) return false;
  return p99.value > downtimeGoalMs ? undefined : true;
}

/**
 * The prediction decides unless the trials refute it, because a few hundred give a p99 only roughly. They also lack the
 * user's writes, so they get the predicted delay of a busy leader added.
 */
function missesDowntime({ p99, predictedP99Ms, forGoal }: JudgedRange, limitMs: number): boolean {
  if (forGoal === undefined) return p99.value > limitMs;
  const decidingMs = forGoal.p99Ms ?? Infinity;
  const addedMs = Math.max(0, decidingMs - (predictedP99Ms ?? 0));
  return (decidingMs > limitMs ? p99.high : p99.low) + addedMs > limitMs;
}
