import { gammaln } from 'simple-statistics';
import { Z_95 } from '../../shared/basics/proportion';

/** An event count and the length of the observation, in any unit of time. */
export interface Counted {
  readonly events: number;
  readonly exposure: number;
}

/** A ratio of two rates with its 95% confidence interval. A field is null if it is unknown or unbounded. */
export interface Ratio {
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** If both counts exceed this, the log of the ratio is treated as normal. The bounds then differ by less than 2%. */
const EXACT_UP_TO = 100;
const NOTHING: Ratio = { value: null, low: null, high: null };

/**
 * Returns the ratio of two Poisson rates, a ÷ b, with its conditional 95% interval (Przyborowski and Wilenski 1940),
 * exact up to `EXACT_UP_TO`. Given the total, a's count is binomial, and the Clopper–Pearson bounds of its share bound
 * the ratio (2.5% in each tail, conservative). If b has no events, the ratio and its upper bound are null.
 */
export function rateRatio(a: Counted, b: Counted): Ratio {
  if (a.exposure <= 0 || b.exposure <= 0 || a.events + b.events === 0) return NOTHING;
  const scale = b.exposure / a.exposure;
  const value = b.events === 0 ? null : (a.events / b.events) * scale;
  if (Math.min(a.events, b.events) > EXACT_UP_TO) {
    const factor = Math.exp(Z_95 * Math.sqrt(1 / a.events + 1 / b.events));
    const ratio = (a.events / b.events) * scale;
    return { value, low: ratio / factor, high: ratio * factor };
  }
  const { low, high } = oddsInterval(a.events, b.events);
  return { value, low: low * scale, high: Number.isFinite(high) ? high * scale : null };
}

/** Returns the Clopper–Pearson interval for `a` successes and `b` failures, as odds. Infinity means unbounded. */
function oddsInterval(a: number, b: number): { readonly low: number; readonly high: number } {
  if (a > b) {
    const { low, high } = oddsInterval(b, a);
    return { low: 1 / high, high: 1 / low };
  }
  const n = a + b;
  return {
    low: a === 0 ? 0 : oddsWithTail(a - 1, n, 0.975),
    high: oddsWithTail(a, n, 0.025),
  };
}

/** Returns the odds p / (1 − p) at which a Binomial(n, p) variable is at most `most` with the given probability. */
function oddsWithTail(most: number, n: number, probability: number): number {
  let low = 0;
  let high = 1;
  for (let halvings = 0; halvings < 60; halvings++) {
    const middle = (low + high) / 2;
    if (atMost(most, n, middle) > probability) low = middle;
    else high = middle;
  }
  return high / (1 - high);
}

/** Returns the binomial CDF: the probability of at most `most` successes in `n` trials with probability `share`. */
function atMost(most: number, n: number, share: number): number {
  let sum = 0;
  for (let k = 0; k <= most; k++) {
    const ways = gammaln(n + 1) - gammaln(k + 1) - gammaln(n - k + 1);
    sum += Math.exp(ways + k * Math.log(share) + (n - k) * Math.log1p(-share));
  }
  return sum;
}
