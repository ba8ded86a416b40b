import type { Proportion, QuantileInterval } from '../basics/estimates';
import { boundsInWords, count, interval, percent, UNKNOWN } from '../basics/format';
import type { Metric, Reading } from '../results/metrics';
import { readingParts } from '../results/metricWords';
import type { Value } from './blocks';

export const NOT_KNOWN: Value = { text: UNKNOWN, tone: 'soft' };

/** Formats a rate with its 95% confidence interval and counts. @param more extra details to append */
export function rateCell(rate: Proportion, ...more: readonly string[]): Value {
  if (rate.n === 0) return NOT_KNOWN;
  const { successes, n, unknown = 0 } = rate;
  const counts = `${count(successes)} of ${count(n)}${unknown === 0 ? '' : `, ${count(unknown)} unknown`}`;
  const details = [`95% CI ${interval(rate)}`, counts, ...more];
  return {
    text: percent(rate.value),
    tone: rate.value === null ? 'soft' : 'strong',
    detail: details.join(' · '),
  };
}

export function readingCell(metric: Pick<Metric, 'unit'>, reading: Reading | null): Value {
  if (reading === null) return NOT_KNOWN;
  if (reading.proportion !== undefined) return rateCell(reading.proportion);
  const { value, interval: range } = readingParts(metric, reading);
  return { text: value, tone: 'strong', ...(range !== null && { detail: `95% CI ${range}` }) };
}

export function decimal(value: number | null, digits = 1): string {
  return value === null ? UNKNOWN : value.toFixed(digits);
}

/** Formats a number with an explicit sign, such as "+3.1" or "−0.4". */
export function signed(value: number, digits = 1): string {
  return `${value < 0 ? '−' : '+'}${Math.abs(value).toFixed(digits)}`;
}

export function estimateCell(
  estimate: QuantileInterval & { readonly value: number | null },
  words: (value: number) => string = decimal,
): Value {
  if (estimate.value === null) return NOT_KNOWN;
  const bounds = boundsInWords(estimate, words);
  return {
    text: words(estimate.value),
    tone: 'strong',
    ...(bounds !== null && { detail: `95% CI ${bounds}` }),
  };
}
