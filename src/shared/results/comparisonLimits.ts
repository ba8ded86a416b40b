/**
 * Limits of a comparison of two timeout ranges on real nodes. Each range gets `minTrials` before the comparison may end
 * early: 100 trials give a p99, and 500 also its confidence interval.
 */
const COMPARISON_LIMITS = {
  fast: { minTrials: 500, timeLimitMs: 30_000 },
  other: { minTrials: 100, timeLimitMs: 600_000 },
} as const;

export function comparisonLimits(fast: boolean | undefined): { minTrials: number; timeLimitMs: number } {
  return COMPARISON_LIMITS[fast === true ? 'fast' : 'other'];
}
