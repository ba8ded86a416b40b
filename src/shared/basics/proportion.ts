import type { Counts, Proportion } from './estimates';

/** The 97.5th percentile of the standard normal distribution: two-sided 95%. */
export const Z_95 = 1.959963984540054;

/**
 * A proportion with its 95% Wilson score interval (Wilson 1927). With no successes the lower bound is exactly 0, with
 * no failures the upper bound exactly 1; with n = 0 nothing is known and the interval is [0, 1].
 *
 * @param z the normal quantile of another confidence level
 */
export function wilson(successes: number, n: number, z = Z_95): Proportion {
  if (n === 0) return { value: null, low: 0, high: 1, successes, n };
  const value = successes / n;
  const { centre, halfWidth } = scoreInterval(value, n, z);
  return {
    value,
    low: successes === 0 ? 0 : centre - halfWidth,
    high: successes === n ? 1 : centre + halfWidth,
    successes,
    n,
  };
}

/**
 * A proportion whose interval holds however its unknown outcomes would have ended. It has no value if they could lift
 * the proportion above the interval that sampling error alone gives it.
 */
export function proportionOf({ successes, n, unknown }: Counts): Proportion {
  const least = wilson(successes, n);
  if (unknown === undefined) return least;
  const { value: most, high } = wilson(successes + unknown, n);
  return { ...least, value: (most ?? 0) > least.high ? null : least.value, high, unknown };
}

/** Returns the counts if every unknown outcome is a failure (`least`), and if every one is a success (`most`). */
export function extremesOf({
  successes,
  n,
  unknown = 0,
}: Counts): Readonly<Record<'least' | 'most', Counts>> {
  return { least: { successes, n }, most: { successes: successes + unknown, n } };
}

/**
 * The fewest trials after which a proportion near `p` has a 95% Wilson interval of at most ± `halfWidth`.
 *
 * @param p between 0 and 1
 * @param halfWidth above 0
 */
export function trialsForHalfWidth(p: number, halfWidth: number): number {
  return fewestTrials((n) => scoreInterval(p, n).halfWidth <= halfWidth);
}

/**
 * Returns the smallest positive number of trials for which `suffices` is true.
 *
 * @param suffices a monotonic predicate: false up to some number, and true from there on
 */
export function fewestTrials(suffices: (trials: number) => boolean): number {
  let tooFew = 0;
  let enough = 1;
  while (!suffices(enough)) {
    tooFew = enough;
    enough *= 2;
  }
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2);
    if (suffices(middle)) enough = middle;
    else tooFew = middle;
  }
  return enough;
}

function scoreInterval(
  p: number,
  n: number,
  z = Z_95,
): { readonly centre: number; readonly halfWidth: number } {
  const z2 = z * z;
  const shrink = 1 + z2 / n;
  return {
    centre: (p + z2 / (2 * n)) / shrink,
    halfWidth: (z / shrink) * Math.sqrt((p * (1 - p)) / n + z2 / (4 * n * n)),
  };
}
