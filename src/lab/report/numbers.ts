import type { Proportion } from '../../shared/basics/estimates';
import { count, interval, percent, UNKNOWN } from '../../shared/basics/format';
import { html, type Content } from './markup';
import type { Interval } from './runReport';

/** "178.3", for a column of ms. */
export function ms(value: number | null): string {
  return value === null ? UNKNOWN : value.toFixed(1);
}

/** "175.1 – 181.0", with what is not known left open. */
export function msInterval(range: Interval | null): string {
  if (range === null || (range.low === null && range.high === null)) return '';
  const { low, high } = range;
  if (high === null) return `at least ${ms(low)}`;
  return low === null ? `at most ${ms(high)}` : `${ms(low)} – ${ms(high)}`;
}

/** A rate in a sentence or a cell: with its interval and its n, always. */
export function rateInFull(rate: Proportion): Content {
  if (rate.value === null) return UNKNOWN;
  return html`<b>${percent(rate.value)}</b>
    <span class="soft">(95% CI ${interval(rate)}; ${count(rate.successes)} of ${count(rate.n)})</span>`;
}
