import { gammaln } from 'simple-statistics';
import { z } from 'zod';
import type { Proportion } from '../basics/estimates';
import { fewestTrials } from '../basics/proportion';
import { MAX_TRIALS } from '../experiment/experiment';
import { DEFAULT_MAX_TRIALS, DEFAULT_MIN_TRIALS } from '../experiment/precision';

/** The highest split-vote rate that the user accepts, 0 to 1. */
export const TARGET_LIMITS = { min: 0.0005, max: 0.5 } as const;
export const targetSchema = z.number().min(TARGET_LIMITS.min).max(TARGET_LIMITS.max);

export type TargetVerdict = 'met' | 'missed' | 'undecided';

/** The probability that a run never gives a wrong verdict is at least this, however often the verdict is checked. */
export const TARGET_CONFIDENCE = 0.95;

/**
 * The length of a run that decides a target. The minimum gives every quantile of downtime a value. The run gives up at
 * the maximum, unless the user sets another.
 */
export const TRIALS_TO_DECIDE = { min: DEFAULT_MIN_TRIALS, max: DEFAULT_MAX_TRIALS } as const;

/** Trials with a split vote, out of `n`. */
type Counts = Pick<Proportion, 'successes' | 'n'>;

const LOG_DECISIVE_RATIO = -Math.log(1 - TARGET_CONFIDENCE);

/**
 * A sequential test that may be repeated after every trial (Robbins 1970). It compares the likelihood of the counts,
 * averaged over a Beta(1, b) distribution of rates whose mean is the target, with their likelihood at the target. If the
 * true rate is the target, this ratio ever reaches 20 with a probability of at most 1/20 (Ville's inequality).
 */
export function verdictOn({ successes, n }: Counts, target: number): TargetVerdict {
  const b = (1 - target) / target;
  const failures = n - successes;
  const logMixture = Math.log(b) + gammaln(1 + successes) + gammaln(b + failures) - gammaln(1 + b + n);
  const logAtTarget = successes * Math.log(target) + failures * Math.log1p(-target);
  if (logMixture - logAtTarget < LOG_DECISIVE_RATIO) return 'undecided';
  return successes < n * target ? 'met' : 'missed';
}

/** The number of trials that meet a target if none has a split vote. */
export function fewestTrialsToMeet(target: number): number {
  return fewestTrials((n) => verdictOn({ successes: 0, n }, target) === 'met');
}

/** An estimate of the trials, in all, that decide a target; Infinity if no run can have that many. */
export function trialsToSettle({ successes, n }: Counts, target: number): number {
  // A few trials without a split vote do not mean a rate of 0, so the estimate starts from a third of the target.
  const rate = Math.max(successes / Math.max(1, n), (successes + 1) / (n + 3 / target));
  const further = fewestTrials(
    (more) =>
      more > MAX_TRIALS ||
      verdictOn({ successes: successes + rate * more, n: n + more }, target) !== 'undecided',
  );
  return n + further > MAX_TRIALS ? Infinity : n + further;
}
