import { normalQuantile } from '../../shared/delays/delayTail';
import type { Estimate } from '../../shared/results/runs/comparison';
import { EXACT_UP_TO, oddsInterval } from './binomial';

/** An event count and the length of the observation, in any unit of time. */
export interface Counted {
  readonly events: number;
  readonly exposure: number;
}

const NOTHING: Estimate = { value: null, low: null, high: null };

/**
 * Returns the ratio of two Poisson rates, a ÷ b, with its conditional interval (Przyborowski and Wilenski 1940),
 * exact up to `EXACT_UP_TO`. Given the total, a's count is binomial, and the Clopper–Pearson bounds of its share bound
 * the ratio (equal tails, conservative). If b has no events, the ratio and its upper bound are null.
 */
export function rateRatio(a: Counted, b: Counted, confidence = 0.95): Estimate {
  if (a.exposure <= 0 || b.exposure <= 0 || a.events + b.events === 0) return NOTHING;
  const tail = (1 - confidence) / 2;
  const scale = b.exposure / a.exposure;
  const value = b.events === 0 ? null : (a.events / b.events) * scale;
  if (Math.min(a.events, b.events) > EXACT_UP_TO) {
    // The log of the ratio is treated as normal. At 95%, the bounds then differ from the exact ones by less than 2%.
    const factor = Math.exp(normalQuantile(1 - tail) * Math.sqrt(1 / a.events + 1 / b.events));
    const ratio = (a.events / b.events) * scale;
    return { value, low: ratio / factor, high: ratio * factor };
  }
  const { low, high } = oddsInterval(a.events, b.events, tail);
  return { value, low: low * scale, high: Number.isFinite(high) ? high * scale : null };
}
