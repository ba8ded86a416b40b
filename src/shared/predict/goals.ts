import type { z } from 'zod';
import { adviceGoalSchema, DEFAULT_GOAL, FAILOVER_GOALS, type AdviceRequest } from './adviceRequest';

const { shape } = adviceGoalSchema;

/** The goals as the user states them in the window. Null means no limit. */
export const goalsSchema = adviceGoalSchema.extend({
  p99DowntimeMs: shape.p99DowntimeMs.nullable(),
  splitVotes: shape.splitVotes.nullable(),
});
export type Goals = z.infer<typeof goalsSchema>;

export const USUAL_GOALS: Goals = { ...DEFAULT_GOAL, p99DowntimeMs: null, splitVotes: null };

type RequestedGoals = Pick<AdviceRequest, 'goal' | 'statedGoals'>;

/** Returns goals in the shape of an advice request, which is released as `--json`. */
export function asRequested(goals: Goals): Required<RequestedGoals> {
  return {
    goal: {
      ...goals,
      p99DowntimeMs: goals.p99DowntimeMs ?? DEFAULT_GOAL.p99DowntimeMs,
      splitVotes: goals.splitVotes ?? DEFAULT_GOAL.splitVotes,
    },
    statedGoals: FAILOVER_GOALS.filter((name) => goals[name] !== null),
  };
}

export function goalsOf({ goal, statedGoals = [] }: RequestedGoals): Goals {
  return {
    ...goal,
    p99DowntimeMs: statedGoals.includes('p99DowntimeMs') ? goal.p99DowntimeMs : null,
    splitVotes: statedGoals.includes('splitVotes') ? goal.splitVotes : null,
  };
}
