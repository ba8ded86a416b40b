import { ecdf, histogram, type Histogram, type Step } from '../basics/histogram';

/** The distribution of downtimes in ms, reduced to a bounded size for charts. */
export interface DowntimeSpread {
  /** Total number of trials, including those that hit the time cap. */
  readonly trials: number;
  /** Histogram of the downtimes, or null if no trial finished before the time cap. */
  readonly bins: Histogram | null;
  /** Exact points of the empirical distribution function, including the minimum and maximum downtime. */
  readonly steps: readonly Step[];
}

const BINS = 26;
const STEPS = 600;

export const NO_SPREAD: DowntimeSpread = { trials: 0, bins: null, steps: [] };

/**
 * Computes the histogram and distribution function of downtimes.
 *
 * @param sortedMs downtimes of the uncapped trials, ascending
 * @param trials total number of trials; capped trials keep the distribution function below 1
 */
export function spreadOf(sortedMs: ArrayLike<number>, trials: number): DowntimeSpread {
  return { trials, bins: histogram(sortedMs, BINS), steps: ecdf(sortedMs, STEPS, trials) };
}

/** Whether `steps` has a point for every trial that was not capped. */
export function hasEveryTrial({ steps, trials }: DowntimeSpread): boolean {
  return steps.length === Math.round((steps.at(-1)?.y ?? 0) * trials);
}
