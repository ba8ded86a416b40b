import type { Proportion, QuantileInterval } from './estimates';

export const UNKNOWN = 'n/a';
const MINUTES_OF_A_DAY = 1440;

/** Formats a rounded count, grouping thousands with a thin space from five digits on: 2037, 18 204. */
export function count(value: number): string {
  const digits = Math.round(value).toString();
  return digits.length < 5 ? digits : digits.replace(/\B(?=(\d{3})+$)/g, '\u202f');
}

/**
 * How finely `duration` rounds:
 * - `fine`, for measurements: "0.12 ms", "7.4 ms", "1780 ms", "12.4 s"
 * - `rough`, for times from logs and polls: "850 ms", "1.2 s", "3 s"
 * - `coarse`, for periods and waiting times: "less than 1 s", "12 s"
 */
export type Precision = 'fine' | 'rough' | 'coarse';

/** Formats a duration. Long ones look alike at every precision: "12 min", "3 h", "3 h 05 min", "2.5 days". */
export function duration(valueMs: number | null, precision: Precision = 'fine'): string {
  if (valueMs === null) return UNKNOWN;
  const ms = Math.abs(valueMs);
  if (precision === 'coarse' && valueMs < 1000) return 'less than 1 s';
  const words = shortDuration(ms, precision) ?? longDuration(ms);
  return valueMs < 0 ? `-${words}` : words;
}

/** Null if minutes suit better. The unit follows from the rounded value, not from the exact one. */
function shortDuration(ms: number, precision: Precision): string | null {
  const [wholeMs, seconds] = [Math.round(ms), Number((ms / 1000).toFixed(precision === 'coarse' ? 0 : 1))];
  if (precision !== 'fine') {
    if (wholeMs < 1000) return `${wholeMs} ms`;
    return seconds < 90 ? `${seconds} s` : null;
  }
  if (ms === 0) return '0 ms';
  if (wholeMs < 10_000)
    return `${ms.toFixed(Number(ms.toFixed(2)) < 1 ? 2 : Number(ms.toFixed(1)) < 10 ? 1 : 0)} ms`;
  return seconds < 600 ? `${seconds.toFixed(1)} s` : null;
}

function longDuration(ms: number): string {
  // 89.5 s has been rounded to 90 s, which is 2 min.
  const minutes = Math.round(Math.round(ms / 1000) / 60);
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  if (hours === 0) return `${minutes} min`;
  if (hours >= 48) return `${Number((minutes / MINUTES_OF_A_DAY).toFixed(1))} days`;
  return rest === 0 ? `${hours} h` : `${hours} h ${String(rest).padStart(2, '0')} min`;
}

export type RangeMs =
  | { readonly minMs: number; readonly maxMs: number }
  | { readonly electionTimeoutMinMs: number; readonly electionTimeoutMaxMs: number };

/**
 * Formats a range of times, or the election timeout range of a cluster's settings: "150–300 ms", "850 ms to 2 s".
 *
 * @param words formats each end; by default in unrounded milliseconds, as a setting was entered
 */
export function rangeInWords(range: RangeMs, words = (ms: number): string => `${ms} ms`): string {
  return 'minMs' in range
    ? fromTo(words(range.minMs), words(range.maxMs))
    : fromTo(words(range.electionTimeoutMinMs), words(range.electionTimeoutMaxMs));
}

/** Joins two ends with a dash if they are unsigned numbers in one unit, and otherwise with "to". */
function fromTo(from: string, to: string): string {
  const unit = /[^\d.]*$/.exec(to)?.[0] ?? '';
  const number = from.slice(0, from.length - unit.length);
  const hasTwoUnits = [from, to].some((end) => /\d \D+ \d/.test(end));
  const isPlain = from.endsWith(unit) && /^[^+−].*\d$|^\d$/.test(number) && !hasTwoUnits;
  return isPlain ? `${number}–${to}` : `${from} to ${to}`;
}

/** Formats a fraction as a percentage: "5.2%". Small values keep two significant digits: "0.063%". */
export function percent(share: number | null): string {
  if (share === null) return UNKNOWN;
  const value = share * 100;
  if (value === 0) return '0%';
  if (value >= 9.95) return `${value.toFixed(value >= 99.95 ? 0 : 1)}%`;
  if (value >= 0.095) return `${value.toFixed(value >= 0.95 ? 1 : 2)}%`;
  return value < 0.0001 ? '<0.0001%' : `${Number(value.toPrecision(2))}%`;
}

/** Formats a fraction as a percentage without trailing zeros, as for an axis tick: "20%", "2.5%". */
export function percentTick(share: number): string {
  return `${Number((share * 100).toPrecision(3))}%`;
}

/** Formats the confidence interval of a proportion: "3.2–9.7%". */
export function interval(p: Pick<Proportion, 'low' | 'high' | 'n'>): string {
  return p.n === 0 ? UNKNOWN : fromTo(percent(p.low), percent(p.high));
}

/** Formats an interval: "298–330 ms", "−2.1 to +0.4", "at least 298 ms". Returns null if neither bound is known. */
export function boundsInWords(
  { low, high }: QuantileInterval,
  words: (value: number) => string,
): string | null {
  if (low === null) return high === null ? null : `at most ${words(high)}`;
  if (high === null) return `at least ${words(low)}`;
  return fromTo(words(low), words(high));
}

/** Formats a rate with its confidence interval. A zero rate shows its upper bound: "0% (at most 3.7%)". */
export function rate(p: Proportion): string {
  if (p.value === null) return UNKNOWN;
  return p.successes === 0 ? `0% (at most ${percent(p.high)})` : `${percent(p.value)} (${interval(p)})`;
}

/** Formats a number to three significant digits: "0.0123", "312". */
export function threeDigits(value: number): string {
  return String(Number(value.toPrecision(3)));
}

/** Formats a number of trials per second, which is below 1 for real systems: 0.4, 250. */
export function trialRate(perSecond: number): string {
  return perSecond < 100 ? perSecond.toFixed(1) : count(perSecond);
}

/** Joins items as an English list: "A, B and C". */
export function inSeries(items: readonly string[], word = 'and'): string {
  const last = items.at(-1) ?? '';
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} ${word} ${last}`;
}

export function capitalised(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Turns a clause into a sentence by adding a capital letter and a full stop. */
export function asSentence(clause: string): string {
  return `${capitalised(asClause(clause))}.`;
}

/** Removes a sentence's final full stop, so that it can be embedded in another sentence. */
export function asClause(sentence: string): string {
  return sentence.replace(/\.$/, '');
}

export function plural(n: number, one: string, many = `${one}s`): string {
  return `${count(n)} ${n === 1 ? one : many}`;
}

/** Formats a byte count in whole megabytes. */
export function megabytes(bytes: number | null): string {
  return bytes === null ? UNKNOWN : `${Math.round(bytes / 1e6)} MB`;
}

/** Formats a byte count with up to three significant digits, in kB, MB or GB. */
export function diskSpace(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  if (rounded < 1e6) return `${Math.ceil(rounded / 1e3)} kB`;
  return rounded < 1e9 ? `${rounded / 1e6} MB` : `${rounded / 1e9} GB`;
}

const DAYS_OF_A_YEAR = 365.25;

/**
 * Formats a daily rate: "480 per day", "0.074 per day". The unit is the same at any size, so that a rate can be compared
 * with any other and with its limit, which is entered per day.
 */
export function perDay(value: number): string {
  if (value === 0) return 'none';
  return `${value > MINUTES_OF_A_DAY ? `> ${MINUTES_OF_A_DAY}` : Number(value.toPrecision(2))} per day`;
}

/** Shows a rate below one per year as "none predicted", because no input covers such rare stalls. */
export function predictedPerDay(value: number): string {
  return value * DAYS_OF_A_YEAR < 1 ? 'none predicted' : perDay(value);
}

/**
 * Formats a calculated daily rate of spurious elections, noting whether stalls were measured or assumed.
 *
 * @param stallsObservedMs how long stalls were measured; undefined if they were not
 */
export function calculatedPerDay(value: number, stallsObservedMs?: number, areStated = false): string {
  const measured =
    stallsObservedMs === undefined ? '' : ` + ${duration(stallsObservedMs, 'coarse')} measured`;
  return `${predictedPerDay(value)} (stalls ${areStated ? 'as stated' : 'assumed'}${measured})`;
}

/** Formats a daily rate compactly, without the unit: "12", "0.43", "<0.01". */
export function perDayShort(value: number): string {
  if (value > MINUTES_OF_A_DAY) return `>${MINUTES_OF_A_DAY}`;
  if (value >= 10) return String(Math.round(value));
  return value >= 0.01 ? String(Number(value.toPrecision(2))) : '<0.01';
}
