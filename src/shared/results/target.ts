import { z } from 'zod';
import type { Proportion } from '../basics/estimates';

/** The highest split-vote rate that the user accepts, 0 to 1. */
export const TARGET_LIMITS = { min: 0.0005, max: 0.5 } as const;
export const targetSchema = z.number().min(TARGET_LIMITS.min).max(TARGET_LIMITS.max);
export const DEFAULT_TARGET = 0.01;

export type TargetVerdict = 'met' | 'missed' | 'undecided';

/** A target is decided once the whole 95% confidence interval is on one side of it. */
export function verdictOn({ low, high }: Pick<Proportion, 'low' | 'high'>, target: number): TargetVerdict {
  if (high <= target) return 'met';
  return low > target ? 'missed' : 'undecided';
}

/** One-sided 99%. A run checks after every trial, so it needs stronger evidence than the interval that is shown. */
const Z_STOP = 2.326;
/** The score test needs a few expected events. */
const FEWEST_TRIALS = 100;

/** Whether a measurement that is to decide a target can end. If so, `verdictOn` is decided too. */
export function settlesTarget(splits: number, trials: number, target: number): boolean {
  const expected = trials * target;
  return (
    trials >= FEWEST_TRIALS && Math.abs(splits - expected) >= Z_STOP * Math.sqrt(expected * (1 - target))
  );
}

/** An estimate of the trials, in all, after which `settlesTarget` holds. */
export function trialsToSettle(splits: number, trials: number, target: number): number {
  // The first trials say little, so the estimate starts from a rate of a third of the target.
  const rate = (splits + 1) / (trials + 3 / target);
  return Math.max(FEWEST_TRIALS, Math.ceil((Z_STOP ** 2 * target * (1 - target)) / (rate - target) ** 2));
}
