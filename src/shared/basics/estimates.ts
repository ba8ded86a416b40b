/**
 * A proportion with its 95% Wilson interval, as fractions from 0 to 1. `value` is null when n = 0, or when too many
 * outcomes are unknown.
 */
export interface Proportion {
  readonly value: number | null;
  readonly low: number;
  readonly high: number;
  readonly successes: number;
  readonly n: number;
  /** How many of the `n` outcomes are unknown. `low` counts them as failures, and `high` as successes. */
  readonly unknown?: number | undefined;
}

export type Counts = Pick<Proportion, 'successes' | 'n' | 'unknown'>;

/** The exact 95% confidence interval of a quantile, from order statistics. A bound is null with too few trials. */
export interface QuantileInterval {
  readonly low: number | null;
  readonly high: number | null;
}

/** Confidence intervals of the median and p99 downtime, ms. */
export type DowntimeIntervals = Readonly<Record<'p50' | 'p99', QuantileInterval>>;
