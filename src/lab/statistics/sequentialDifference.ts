import { gammaln } from 'simple-statistics';
import type { Counts } from '../../shared/basics/estimates';
import { extremesOf } from '../../shared/basics/proportion';
import { logDecisiveRatio, verdictOn } from '../../shared/results/target';

/**
 * This file holds two-sample tests that may be repeated after every trial. If the samples do not differ, each test ever
 * reports a given one as higher with a probability of at most 5%, divided by the `tests` that share that risk.
 */

/** The Beta prior of a split-vote rate. Any prior keeps the test valid; this one is sensitive from 0.1% to 30%. */
const PRIOR = { a: 0.5, b: 6 };

const logBeta = (a: number, b: number): number => gammaln(a) + gammaln(b) - gammaln(a + b);
const logMixture = ({ successes, n }: Counts): number =>
  logBeta(PRIOR.a + successes, PRIOR.b + n - successes) - logBeta(PRIOR.a, PRIOR.b);

/**
 * Whether `higher` has a higher rate than `lower`. The likelihood of two free rates, averaged over the prior, must be
 * 20 times, per test, the highest likelihood of one common rate. That ratio never exceeds the martingale of the true common rate,
 * to which Ville's inequality applies. Unknown outcomes count against the claim.
 */
export function hasHigherRate(higher: Counts, lower: Counts, tests = 1): boolean {
  const [a, b] = [extremesOf(higher).least, extremesOf(lower).most];
  if (a.successes * b.n <= b.successes * a.n) return false;
  const [successes, n] = [a.successes + b.successes, a.n + b.n];
  const logCommon = successes * Math.log(successes / n) + (n - successes) * Math.log1p(-successes / n);
  return logMixture(a) + logMixture(b) - logCommon >= logDecisiveRatio(tests);
}

export interface Downtimes {
  /** Number of trials, including those that hit their time cap and so outlast all of `ascendingMs`. */
  readonly n: number;
  readonly ascendingMs: Float64Array;
}

const TAIL = 0.01;

/** Whether the p99 of `a` is longer than that of `b`: some time is outlasted by over 1% of `a` and under 1% of `b`. */
export function hasLongerP99(a: Downtimes, b: Downtimes, tests = 1): boolean {
  const beyond = ({ n, ascendingMs }: Downtimes, ms: number): Counts => ({
    successes: n - 1 - ascendingMs.findLastIndex((downtime) => downtime <= ms),
    n,
  });
  const boundMs = b.ascendingMs
    .slice(-Math.ceil(TAIL * b.n))
    .find((ms) => verdictOn(beyond(b, ms), TAIL, tests) === 'met');
  return boundMs !== undefined && verdictOn(beyond(a, boundMs), TAIL, tests) === 'missed';
}
