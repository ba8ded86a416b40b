import { inSeries } from '../basics/format';
import { plainNumber, durationMs, rangeMs, shareIn } from '../basics/quantity';
import { MAX_TIMEOUT_MS, type TimeoutRange } from '../cluster/settings';
import { medianOf } from '../delays/delayTail';
import { delayInDetail, delayInShort } from '../delays/delayWords';
import { formatDistribution, parseDistribution, type Distribution } from '../delays/distribution';

export interface ValueForm<T> {
  readonly unit: string | null;
  /** Description of the valid values for help and error messages, such as "on or off". */
  readonly allowed: string;
  /** Every valid value, if the type is an enumeration. */
  readonly options?: readonly string[];
  /** Parses a value. Returns null or throws a LabError if the text is invalid. */
  readonly parse: (text: string) => T | null;
  /** Formats a value as the canonical text used in results, which `parse` accepts. */
  readonly format: (value: T) => string;
  /** Formats a value for a chart axis, without the unit: `150–300`, `5%`. Defaults to `format`. */
  readonly shown?: (value: T) => string;
  /** Formats a value for use in a sentence. Defaults to `shown` followed by the unit. */
  readonly inWords?: (value: T) => string;
  /** Formats a value for the name of a result. Defaults to `inWords`. */
  readonly inShort?: (value: T) => string;
  /** Returns a value's ascending sort key for the axes of a sweep map. */
  readonly order: (value: T) => number;
}

/** Appends a unit to a value: `15 ms`, `20/s`, `4 ms (p99 30)`. Percentages and words such as "none" are returned unchanged. */
export function withUnit(value: string, unit: string | null): string {
  if (unit === null || /%$|^[a-z]+$/.test(value)) return value;
  if (value.includes(' (')) return value.replace(' (', ` ${unit} (`);
  return unit.startsWith('/') ? `${value}${unit}` : `${value} ${unit}`;
}

const within = (value: number | null, min: number, max: number): number | null =>
  value !== null && value >= min && value <= max ? value : null;

/** Parses a plain decimal number. Returns null if it is malformed or out of range. */
function numberIn(text: string, min: number, max: number): number | null {
  return within(plainNumber(text), min, max);
}

export function wholeNumberIn(text: string, min: number, max: number): number | null {
  return /^\d+$/.test(text) ? numberIn(text, min, max) : null;
}

/** Parses a duration such as `150`, `150ms` or `0.15s` into ms. Returns null if it is malformed or out of range. */
export function timeIn(text: string, minMs: number, maxMs: number): number | null {
  return within(durationMs(text), minMs, maxMs);
}

export function inPercent(share: number): string {
  return `${Number((share * 100).toPrecision(12))}%`;
}

/** Returns a value form for numbers from `min` to `max`. Messages describe it as "a number of <what>". */
export function numbers(what: string, unit: string | null, min: number, max: number): ValueForm<number> {
  return {
    unit,
    allowed: `a number of ${what} from ${min} to ${max}`,
    parse: (text) => numberIn(text, min, max),
    format: String,
    order: (value) => value,
  };
}

export function wholeNumbers(what: string, unit: string | null, min: number, max: number): ValueForm<number> {
  return {
    ...numbers(what, unit, min, max),
    allowed: `a whole number of ${what} from ${min} to ${max}`,
    parse: (text) => wholeNumberIn(text, min, max),
  };
}

export function times(minMs: number, maxMs: number): ValueForm<number> {
  return {
    ...numbers('milliseconds', 'ms', minMs, maxMs),
    parse: (text) => timeIn(text, minMs, maxMs),
  };
}

export const SHARES: ValueForm<number> = {
  unit: null,
  allowed: 'a probability from 0 to 1, or a percentage such as 5%',
  parse: shareIn,
  format: String,
  shown: inPercent,
  order: (value) => value,
};

export const DELAYS: ValueForm<Distribution> = {
  unit: 'ms',
  allowed: 'a delay such as 15, uniform:30:40 or lognormal:5:0.5',
  parse: parseDistribution,
  format: formatDistribution,
  shown: (delay) => (delay.kind === 'fixed' ? String(delay.ms) : delayInShort(delay).replaceAll(' ms', '')),
  inWords: delayInDetail,
  inShort: delayInShort,
  order: medianOf,
};

export const TIMEOUT_RANGES: ValueForm<TimeoutRange> = {
  unit: 'ms',
  allowed: `a range of milliseconds from 1 to ${MAX_TIMEOUT_MS}, minimum first, such as 150-300`,
  parse: (text) => {
    const [minMs, maxMs] = rangeMs(text) ?? [0, 0];
    return minMs < 1 || maxMs > MAX_TIMEOUT_MS || minMs > maxMs ? null : { minMs, maxMs };
  },
  format: ({ minMs, maxMs }) => `${minMs}-${maxMs}`,
  shown: ({ minMs, maxMs }) => `${minMs}–${maxMs}`,
  // Ranges sort by their maximum, then by their minimum.
  order: ({ minMs, maxMs }) => maxMs + minMs / (2 * MAX_TIMEOUT_MS),
};

export function choices<T extends string>(among: readonly T[]): ValueForm<T> {
  return {
    unit: null,
    options: among,
    allowed: inSeries(among, 'or'),
    parse: (text) => among.find((known) => known === text) ?? null,
    format: (value) => value,
    order: (value) => among.indexOf(value),
  };
}

const ON: readonly string[] = ['on', 'true', 'yes'];
const OFF: readonly string[] = ['off', 'false', 'no'];

export const ON_OFF: ValueForm<boolean> = {
  unit: null,
  options: ['off', 'on'],
  allowed: 'on or off',
  parse: (text) => (ON.includes(text) ? true : OFF.includes(text) ? false : null),
  format: (value) => (value ? 'on' : 'off'),
  order: Number,
};

/** Makes a value form optional: `word`, such as "none", denotes the absent value and sorts first. */
export function orWord<T>(word: string, form: ValueForm<T>): ValueForm<{ readonly is: T | null }> {
  const { unit, format, shown = format } = form;
  const { inWords = (value: T) => withUnit(shown(value), unit) } = form;
  return {
    unit,
    allowed: `${word}, or ${form.allowed}`,
    parse: (text) => {
      if (text === word) return { is: null };
      const is = form.parse(text);
      return is === null ? null : { is };
    },
    format: ({ is }) => (is === null ? word : format(is)),
    shown: ({ is }) => (is === null ? word : shown(is)),
    inWords: ({ is }) => (is === null ? word : inWords(is)),
    order: ({ is }) => (is === null ? -1 : form.order(is)),
  };
}
