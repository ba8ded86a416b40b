import { sampleStandardDeviation } from 'simple-statistics';
import type { Proportion, QuantileInterval } from '../../shared/basics/estimates';
import { proportionOf, Z_95 } from '../../shared/basics/proportion';
import { ascending, innerQuantile, quantileInterval, quantileRanks } from '../../shared/basics/quantile';

/** This file estimates the statistics that `--fail-if` tests, and how their intervals narrow with more trials. */

export interface LimitReading {
  /** The value in ms or as a fraction. Null if it is unknown. */
  readonly value: number | null;
  /** Set if the value is only a bound, because some outcomes are unknown. */
  readonly bound?: 'at least' | 'at most';
  /** The value's 95% confidence interval. Null for a minimum or maximum, which describes only the trials that ran. */
  readonly interval: QuantileInterval | null;
  /** Whether the interval would exclude the limit after this many trials in all, if further trials were like these. */
  readonly isDecidedAfter: (trials: number) => boolean;
}

/** Whether a value breaks the limit. */
type IsBroken = (value: number) => boolean;

/** Minimum trials for the normal interval of a mean. Downtimes are skewed, so it is too narrow with fewer. */
const FEWEST_FOR_MEAN = 30;

export function containsLimit({ low, high }: QuantileInterval, isBroken: IsBroken): boolean {
  return !isBroken(low ?? 0) && isBroken(high ?? Infinity);
}

/**
 * Reads a rate at its lowest if that breaks the limit, and at its highest if that keeps it. The value is null if the
 * trials of unknown outcome decide.
 */
export function rateReading(rate: Proportion, isBroken: IsBroken): LimitReading {
  const { successes, n, unknown = 0 } = rate;
  const [least, most] = [successes / n, (successes + unknown) / n];
  const after = (trials: number): Proportion =>
    proportionOf({ successes: least * trials, n: trials, unknown: (most - least) * trials });
  return {
    value: n === 0 || isBroken(least) !== isBroken(most) ? null : isBroken(least) ? least : most,
    ...(unknown > 0 && { bound: isBroken(least) ? 'at least' : 'at most' }),
    interval: rate,
    isDecidedAfter: (trials) => !containsLimit(after(trials), isBroken),
  };
}

/** @param timesMs one time per trial; null for a trial without recovery, which ranks above all others */
export function quantileReading(
  timesMs: readonly (number | null)[],
  p: number,
  isBroken: IsBroken,
): LimitReading {
  const known = Float64Array.from(timesMs.filter((ms) => ms !== null)).sort();
  const capped = timesMs.length - known.length;
  const shareWithin = known.filter((ms) => !isBroken(ms)).length / timesMs.length;
  return {
    value: innerQuantile(ascending(known), p, capped),
    interval: quantileInterval(ascending(known), p, capped),
    isDecidedAfter(trials) {
      const { low, high } = quantileRanks(trials, p);
      return (high ?? Infinity) <= shareWithin * trials || (low ?? 0) > Math.ceil(shareWithin * trials);
    },
  };
}

export function meanReading(
  timesMs: readonly (number | null)[],
  meanMs: number | null,
  isBroken: IsBroken,
): LimitReading {
  const known = timesMs.filter((ms) => ms !== null);
  const spreadMs = known.length < 2 ? 0 : Z_95 * sampleStandardDeviation(known);
  const intervalAfter = (trials: number): QuantileInterval => {
    if (meanMs === null || trials < FEWEST_FOR_MEAN) return { low: null, high: null };
    const halfWidthMs = spreadMs / Math.sqrt(trials);
    return { low: Math.max(0, meanMs - halfWidthMs), high: meanMs + halfWidthMs };
  };
  return {
    value: meanMs,
    interval: intervalAfter(known.length),
    isDecidedAfter: (trials) => !containsLimit(intervalAfter(trials), isBroken),
  };
}
