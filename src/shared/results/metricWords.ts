import {
  boundsInWords,
  capitalised,
  count,
  duration,
  calculatedPerDay,
  perDayShort,
  percent,
  percentTick,
  UNKNOWN,
} from '../basics/format';
import type { Metric, Reading } from './metrics';
import type { RunSummary } from './runStatistics';

type Unit = Pick<Metric, 'unit'>;

/** Formats a metric's value for an axis tick or legend: "5%", "200 ms", "3". */
export function tickWords({ unit }: Unit, value: number): string {
  if (unit === 'share') return percentTick(value);
  if (unit !== 'ms') {
    const number = value >= 10_000 ? count(value) : String(Number(value.toPrecision(3)));
    return `${number}${{ perHour: '/h', perDay: '/day', perSecond: '/s', count: '' }[unit]}`;
  }
  return value >= 10_000
    ? `${Number((value / 1000).toPrecision(3))} s`
    : `${Number(value.toPrecision(3))} ms`;
}

const UNIT_IN_TITLE = {
  ms: ', ms',
  perHour: ', per hour',
  perDay: ', per day',
  perSecond: ', per second',
  share: '',
  count: '',
} as const satisfies Record<Metric['unit'], string>;

/** Returns a metric's heading with its unit, for values shown without one: "Split-vote rate", "P99 downtime, ms". */
export function metricTitle({ name, unit }: Metric, title = capitalised(name)): string {
  return `${title}${UNIT_IN_TITLE[unit]}`;
}

/** Formats a reading for a table or map cell. A zero is shown as its upper confidence bound, if it has one. */
export function cellWords(metric: Unit, reading: Reading | null): string {
  if (reading === null) return UNKNOWN;
  const { value, high } = reading;
  return value === 0 && high !== null ? `<${shortWords(metric, high)}` : shortWords(metric, value);
}

/** Formats a value compactly, leaving the unit to the title or legend. Percentages and seconds keep their unit. */
export function shortWords({ unit }: Unit, value: number | null): string {
  if (value === null) return UNKNOWN;
  switch (unit) {
    case 'share':
      return percent(value);
    case 'count':
      return value.toFixed(2);
    case 'perHour':
    case 'perSecond':
      return value < 10 ? value.toFixed(1) : count(value);
    case 'perDay':
      return perDayShort(value);
    case 'ms':
      return value >= 10_000 ? `${count(value / 1000)} s` : value < 10 ? value.toFixed(1) : count(value);
  }
}

function numberWords(metric: Unit, value: number | null, basis: Partial<Reading> = {}): string {
  if (value === null) return UNKNOWN;
  switch (metric.unit) {
    case 'ms':
      return duration(value);
    case 'perHour':
      return `${shortWords(metric, value)} per hour`;
    case 'perDay':
      return calculatedPerDay(value, basis.stallsObservedMs, basis.areStallsStated);
    case 'perSecond':
      return `${shortWords(metric, value)} per second`;
    case 'share':
    case 'count':
      return shortWords(metric, value);
  }
}

/** A formatted value and its confidence interval (null if unknown): "312 ms" and "298–330 ms". */
export interface ReadingWords {
  readonly value: string;
  readonly interval: string | null;
}

export function readingParts(metric: Unit, reading: Reading | null): ReadingWords {
  if (reading === null) return { value: UNKNOWN, interval: null };
  const value = numberWords(metric, reading.value, reading);
  const bounds = { low: reading.value === 0 ? null : reading.low, high: reading.high };
  return { value, interval: boundsInWords(bounds, (bound) => boundWords(metric, bound)) };
}

/** Formats a reading with its confidence interval: "312 ms (298–330 ms)", "0% (at most 3.7%)". */
export function readingWords(metric: Unit, reading: Reading | null): string {
  const { value, interval } = readingParts(metric, reading);
  return interval === null ? value : `${value} (${interval})`;
}

/** Formats one bound of a confidence interval, without repeating "per hour" or "per second". */
function boundWords(metric: Unit, bound: number): string {
  const unitIsClear = metric.unit === 'perHour' || metric.unit === 'perSecond';
  return unitIsClear ? shortWords(metric, bound) : numberWords(metric, bound);
}

export function summaryWords(metric: Metric, summary: RunSummary): string {
  return readingWords(metric, metric.read(summary));
}
