import { predictRequestSchema } from './prediction';
import type { BadDay, FailoverFigures } from './advice';

export const forecastRequestSchema = predictRequestSchema.pick({
  settings: true,
  system: true,
  faults: true,
});

/** The predicted figures of one row in a table of timeout ranges. */
export interface Forecast {
  /** Null if the model does not cover the row's conditions. */
  readonly usual: FailoverFigures | null;
  /** Null as for `usual`, and for another system. */
  readonly badDay: BadDay | null;
}
