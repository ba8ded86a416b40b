import type { Engine } from '../experiment/fields';

/** The verdicts on a reproduction. Of several verdicts, the earliest in this list stands for all. */
const VERDICTS = ['differs', 'not-comparable', 'too-few', 'reproduced'] as const;
export type ReferenceVerdict = (typeof VERDICTS)[number];

interface Evidence {
  readonly engine: Engine;
  /** Whether the result has at least as many trials as the published one. */
  readonly hasEnoughTrials: boolean;
  /** Whether every estimate is within its tolerance. */
  readonly isNear: boolean;
  /** Whether the whole 95% confidence interval of an estimate is outside its tolerance. */
  readonly isApart: boolean;
}

/**
 * Judges a result against a published one. The tolerances allow for the model's misfit, and the confidence intervals
 * for the seed. Short runs are never said to differ, because one of their many wide intervals often misses by chance.
 * Nor are real nodes: the machine adds its own delays and timer noise to the fitted ones, which can lengthen downtime
 * or, by breaking ties, shorten it.
 */
export function verdictOf({ engine, hasEnoughTrials, isNear, isApart }: Evidence): ReferenceVerdict {
  if (isNear) return 'reproduced';
  if (isApart && engine === 'processes') return 'not-comparable';
  if (!hasEnoughTrials) return 'too-few';
  return isApart ? 'differs' : 'reproduced';
}

/** Combines the verdicts on the lines of a published experiment. Returns null if no line was judged. */
export function overallVerdict(lines: readonly (ReferenceVerdict | null)[]): ReferenceVerdict | null {
  return VERDICTS.find((verdict) => lines.includes(verdict)) ?? null;
}
