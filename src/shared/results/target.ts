import { gammaln } from 'simple-statistics';
import { z } from 'zod';
import type { Counts } from '../basics/estimates';
import { extremesOf, fewestTrials } from '../basics/proportion';
import { MAX_TRIALS } from '../experiment/fields';
import { DEFAULT_MAX_TRIALS, DEFAULT_MIN_TRIALS } from '../experiment/precision';

/** Allowed range of the target: the highest split-vote rate that the user accepts, as a fraction. */
export const TARGET_LIMITS = { min: 0.0005, max: 0.5 } as const;
export const targetSchema = z.number().min(TARGET_LIMITS.min).max(TARGET_LIMITS.max);

export type TargetVerdict = 'met' | 'missed' | 'undecided';

/** Minimum probability that a run never gives a wrong verdict on its target, however often the verdict is checked. */
export const TARGET_CONFIDENCE = 0.95;

/**
 * Minimum and default maximum number of trials for a run that tests a split-vote target. The minimum is enough to
 * estimate every downtime quantile.
 */
export const TRIALS_TO_DECIDE = { min: DEFAULT_MIN_TRIALS, max: DEFAULT_MAX_TRIALS } as const;

/** Returns the log of the likelihood ratio that decides each of several tests, which together keep the confidence. */
export const logDecisiveRatio = (tests: number): number => Math.log(tests / (1 - TARGET_CONFIDENCE));

/**
 * Returns the verdict on a target that holds however the trials of unknown outcome would have ended.
 *
 * @param tests the number of tests that share the risk of a wrong verdict
 */
export function verdictOn(counts: Counts, target: number, tests = 1): TargetVerdict {
  if (!counts.unknown) return sequentialTest(counts, target, tests);
  const { least, most } = extremesOf(counts);
  const verdict = sequentialTest(least, target, tests);
  return verdict === 'met' && sequentialTest(most, target, tests) !== 'met' ? 'undecided' : verdict;
}

/** Whether more trials cannot decide a target: it is met if no unknown outcome is a split vote, and missed if all are. */
export function isUndecidable(counts: Counts, target: number): boolean {
  if (!counts.unknown) return false;
  const { least, most } = extremesOf(counts);
  return sequentialTest(least, target) === 'met' && sequentialTest(most, target) === 'missed';
}

/** Whether a run that tests a target can end, because it has a verdict or cannot reach one. */
export function endsTest(counts: Counts, target: number): boolean {
  return verdictOn(counts, target) !== 'undecided' || isUndecidable(counts, target);
}

/**
 * A sequential test that may be repeated after every trial (Robbins 1970). It compares the likelihood of the counts,
 * averaged over a Beta(1, b) distribution of rates whose mean is the target, with their likelihood at the target. If the
 * true rate is the target, this ratio ever reaches 20 with a probability of at most 1/20 (Ville's inequality).
 */
function sequentialTest({ successes, n }: Counts, target: number, tests = 1): TargetVerdict {
  const b = (1 - target) / target;
  const failures = n - successes;
  const logMixture = Math.log(b) + gammaln(1 + successes) + gammaln(b + failures) - gammaln(1 + b + n);
  const logAtTarget = successes * Math.log(target) + failures * Math.log1p(-target);
  if (logMixture - logAtTarget < logDecisiveRatio(tests)) return 'undecided';
  return successes < n * target ? 'met' : 'missed';
}

/** Returns how many trials without a split vote are needed to meet a target rate. */
export function fewestTrialsToMeet(target: number): number {
  return fewestTrials((n) => verdictOn({ successes: 0, n }, target) === 'met');
}

/** Estimates the total trials after which `endsTest` holds. Infinity if that exceeds `MAX_TRIALS`. */
export function trialsToSettle({ successes, n, unknown = 0 }: Counts, target: number): number {
  // A few trials without a split vote do not mean a rate of 0, so the estimate starts from a third of the target.
  const rate = Math.max(successes / Math.max(1, n), (successes + 1) / (n + 3 / target));
  const unknownAfter = (more: number): number =>
    unknown + Math.min(1 - rate, unknown / Math.max(1, n)) * more;
  const further = fewestTrials(
    (more) =>
      more > MAX_TRIALS ||
      endsTest({ successes: successes + rate * more, n: n + more, unknown: unknownAfter(more) }, target),
  );
  return n + further > MAX_TRIALS ? Infinity : n + further;
}
