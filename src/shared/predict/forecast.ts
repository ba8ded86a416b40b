import { predictRequestSchema } from './prediction';
import type { BadDay, FailoverFigures, GoalDowntime } from './advice';
import { goalsSchema } from './goals';

export const forecastRequestSchema = predictRequestSchema
  .pick({
    settings: true,
    system: true,
    faults: true,
  })
  .extend({ goals: goalsSchema.optional() });

/** The predicted figures of one row in a table of timeout ranges. */
export interface Forecast {
  /** Null if the model does not cover the row's conditions. */
  readonly usual: FailoverFigures | null;
  /** Null as for `usual`, and for another system. */
  readonly badDay: BadDay | null;
  /** Undefined without a downtime goal. */
  readonly forGoal?: GoalDowntime | undefined;
}
