import type { Counts, Proportion } from '../../shared/basics/estimates';
import { extremesOf } from '../../shared/basics/proportion';
import { ascending, innerQuantile, quantileInterval } from '../../shared/basics/quantile';
import { gapBetween } from '../../shared/predict/measuredRanges';
import type { Estimate } from '../../shared/results/runs/comparison';

/** Samples in ascending order, plus the number of right-censored samples, known only to exceed all of them. */
export interface CensoredSamples {
  readonly sorted: ArrayLike<number>;
  readonly censored: number;
}

/**
 * The difference of two proportions, a − b, with Newcombe's interval from their own intervals (Statistics in
 * Medicine 17, 1998, method 10). From Wilson's: 56/70 − 48/80 = 0.2, 95% 0.0524 to 0.3339.
 */
export function proportionDifference(a: Proportion, b: Proportion): Estimate {
  return differenceOf(a, b);
}

/**
 * The difference of two rates, a − b, with an interval that holds however their unknown outcomes would have ended.
 *
 * @param estimate gives known counts their interval
 */
export function rateDifference(
  a: Proportion,
  b: Proportion,
  estimate: (counts: Counts) => Proportion,
): Estimate {
  if (a.value === null || b.value === null) return { value: null, low: null, high: null };
  const [ofA, ofB] = [extremesOf(a), extremesOf(b)];
  return {
    value: a.value - b.value,
    low: proportionDifference(estimate(ofA.least), estimate(ofB.most)).low,
    high: proportionDifference(estimate(ofA.most), estimate(ofB.least)).high,
  };
}

/**
 * The difference of two p-quantiles, a − b. Its interval combines the two exact intervals between order statistics as
 * Newcombe's does, which keeps their skew. Unlike a bootstrap, it has no bound where a tail has too few samples.
 */
export function quantileDifference(
  a: CensoredSamples,
  b: CensoredSamples,
  p: number,
  confidence = 0.95,
): Estimate {
  return differenceOf(quantileEstimate(a, p, confidence), quantileEstimate(b, p, confidence));
}

/** Returns the p-quantile with its exact confidence interval. */
export function quantileEstimate(
  { sorted, censored }: CensoredSamples,
  p: number,
  confidence = 0.95,
): Estimate {
  return {
    value: innerQuantile(ascending(sorted), p, censored),
    ...quantileInterval(ascending(sorted), p, censored, confidence),
  };
}

function differenceOf(a: Estimate, b: Estimate): Estimate {
  if (a.value === null || b.value === null) return { value: null, low: null, high: null };
  const bounded = (value: number, { low, high }: Estimate) => ({
    value,
    low: low ?? -Infinity,
    high: high ?? Infinity,
  });
  const { value, low, high } = gapBetween(bounded(a.value, a), bounded(b.value, b));
  return { value, low: low === -Infinity ? null : low, high: high === Infinity ? null : high };
}
