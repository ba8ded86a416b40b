import type { Proportion } from '../../shared/basics/estimates';
import { wilson } from '../../shared/basics/proportion';
import { normalQuantile } from '../../shared/delays/delayTail';
import { bisect } from './bisect';

/** If there are more successes and more failures than this, normal approximations replace the exact interval. */
export const EXACT_UP_TO = 100;

/**
 * Returns a proportion with the Clopper–Pearson interval, or with Wilson's above `EXACT_UP_TO`. At high confidence,
 * Wilson's interval misses far too often after only a few successes.
 */
export function exactProportion(successes: number, n: number, confidence: number): Proportion {
  const tail = (1 - confidence) / 2;
  const approximate = wilson(successes, n, normalQuantile(1 - tail));
  if (n === 0 || Math.min(successes, n - successes) > EXACT_UP_TO) return approximate;
  const { low, high } = oddsInterval(successes, n - successes, tail);
  return { ...approximate, low: 1 / (1 + 1 / low), high: 1 / (1 + 1 / high) };
}

/**
 * Returns the Clopper–Pearson interval for `a` successes and `b` failures, as odds. Infinity means unbounded.
 *
 * @param tail probability beyond each bound
 */
export function oddsInterval(
  a: number,
  b: number,
  tail: number,
): { readonly low: number; readonly high: number } {
  if (a > b) {
    const { low, high } = oddsInterval(b, a, tail);
    return { low: 1 / high, high: 1 / low };
  }
  const n = a + b;
  return {
    low: a === 0 ? 0 : oddsWithTail(a - 1, n, 1 - tail),
    high: oddsWithTail(a, n, tail),
  };
}

/** Returns the odds p / (1 − p) at which a Binomial(n, p) variable is at most `most` with the given probability. */
function oddsWithTail(most: number, n: number, probability: number): number {
  const p = bisect((share) => atMost(most, n, share) > probability, 1);
  return p / (1 - p);
}

/** Returns the binomial CDF: the probability of at most `most` successes in `n` trials with probability `share`. */
function atMost(most: number, n: number, share: number): number {
  let mass = Math.exp(n * Math.log1p(-share));
  let sum = 0;
  for (let k = 0; k <= most && mass > 0; k++) {
    sum += mass;
    mass *= ((n - k) / (k + 1)) * (share / (1 - share));
  }
  return sum;
}
