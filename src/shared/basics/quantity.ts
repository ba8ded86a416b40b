import { isAmbiguous } from './numberFormat';

/** This file parses plain numbers, durations, ranges of durations and percentages from text. */

export const MS_PER_DAY = 86_400_000;

const UNITS_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  usec: 1e-3,
  ms: 1,
  msec: 1,
  msecs: 1,
  s: 1000,
  sec: 1000,
  secs: 1000,
  second: 1000,
  seconds: 1000,
  m: 60_000,
  min: 60_000,
  mins: 60_000,
  minute: 60_000,
  minutes: 60_000,
  h: 3_600_000,
  hour: 3_600_000,
  hours: 3_600_000,
  d: MS_PER_DAY,
};

const NUMBER = String.raw`(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?`;
const PLAIN = new RegExp(`^${NUMBER}$`, 'i');
const PART = new RegExp(String.raw`\s*(${NUMBER})\s*([a-zµμ]+)`, 'iy');
/** Matches a range such as `150-300`, `150–300 ms`, `0.15s..0.3s` or `150 to 300`. */
const RANGE = new RegExp(
  String.raw`^(${NUMBER}(?:\s*[a-zµμ]+)?)\s*(?:[-‐‑‒–—−~]|\.{2,3}|…|\bto\b)\s*(${NUMBER}\s*([a-zµμ]*))$`,
  'i',
);

/** Parses a non-negative decimal number. Returns null for any other text. */
export function plainNumber(text: string): number | null {
  const trimmed = text.trim();
  return PLAIN.test(trimmed) ? Number(trimmed) : null;
}

/**
 * Parses a duration such as `15`, `15ms`, `0.15s`, `500us` or `1m30s` into ms. Returns null for any other text,
 * and for parts whose units do not descend: `20ms 50ms` is a list.
 *
 * @param bareMs the unit of a number written without one, in ms
 */
export function durationMs(text: string, bareMs = 1): number | null {
  const bare = plainNumber(text);
  if (bare !== null) return bareMs === 1 ? bare : tidy(bare * bareMs);
  const trimmed = text.trim();
  let sum = 0;
  let at = 0;
  let previousUnitMs = Infinity;
  while (at < trimmed.length) {
    PART.lastIndex = at;
    const [part = '', amount = '', unit = ''] = PART.exec(trimmed) ?? [];
    const name = unit.toLowerCase();
    const unitMs = Object.hasOwn(UNITS_MS, name) ? UNITS_MS[name] : undefined;
    if (unitMs === undefined || unitMs >= previousUnitMs) return null;
    previousUnitMs = unitMs;
    sum += Number(amount) * unitMs;
    at += part.length;
  }
  return at === 0 ? null : tidy(sum);
}

/** Parses a fraction from 0 to 1, written as `0.05` or `5%`. Returns null for any other text. */
export function shareIn(text: string): number | null {
  const trimmed = text.trim();
  const isPercent = trimmed.endsWith('%');
  const value = plainNumber(isPercent ? trimmed.slice(0, -1) : trimmed);
  if (value === null) return null;
  const share = isPercent ? tidy(value / 100) : value;
  return share <= 1 ? share : null;
}

/**
 * Parses a range such as `150-300`, `150..300` or `150 to 300` into two durations in ms, in the order written, or
 * returns null. A unit after the second number applies to both: `0.15-0.3s`.
 */
export function rangeMs(text: string): readonly [number, number] | null {
  const [, first = '', second = '', unit = ''] = RANGE.exec(text.trim()) ?? [];
  const from = durationMs(plainNumber(first) === null ? first : first + unit);
  const to = durationMs(second);
  return from === null || to === null ? null : [from, to];
}

/**
 * Parses the input of a form field with the given unit: `15`, `15ms` or `0.015s` for ms, and `5` or `5%` for %. Accepts
 * a decimal comma, except in an ambiguous number such as `2,500`. Returns null if the input is invalid.
 */
export function numberInField(text: string, unit: string): number | null {
  if (isAmbiguous(text.trim()) && text.includes(',')) return null;
  const typed = text.trim().replace(',', '.');
  if (unit === 'ms') return durationMs(typed);
  return plainNumber(unit !== '' && typed.endsWith(unit) ? typed.slice(0, -unit.length) : typed);
}

/** Rounds away floating-point error. */
function tidy(value: number): number {
  return Number(value.toPrecision(12));
}
