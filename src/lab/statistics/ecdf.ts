import type { Ascending } from '../../shared/basics/quantile';
import { firstIndex } from '../../shared/delays/histogram';

/**
 * The share of samples at or below `x`: the empirical distribution function. Capped trials count as above every x.
 *
 * @returns null when there are no samples at all
 */
export function shareAtOrBelow(samples: Ascending, x: number, censored = 0): number | null {
  const n = samples.size + censored;
  if (n === 0) return null;
  return firstIndex(samples.size, (at) => (samples.at(at) ?? Infinity) > x) / n;
}

/**
 * Returns the half-width of the Dvoretzky–Kiefer–Wolfowitz band (Massart's constant, 1990): with the given confidence,
 * the true CDF is everywhere within this distance of the empirical CDF. Returns 1 if n = 0.
 */
export function dkwHalfWidth(n: number, confidence = 0.95): number {
  if (n === 0) return 1;
  return Math.min(1, Math.sqrt(Math.log(2 / (1 - confidence)) / (2 * n)));
}
