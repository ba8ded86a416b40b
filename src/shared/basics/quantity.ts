import { isAmbiguous } from './numberFormat';

/** Numbers with units as people write them. One set of forms for flags, files, the window and pasted configuration. */

export const MS_PER_DAY = 86_400_000;

/** Milliseconds in one of each unit. */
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
/** `150-300`, `150–300 ms`, `0.15s..0.3s`, `150 to 300`. */
const RANGE = new RegExp(
  String.raw`^(${NUMBER}(?:\s*[a-zµμ]+)?)\s*(?:[-‐‑‒–—−~]|\.{2,3}|…|\bto\b)\s*(${NUMBER}\s*([a-zµμ]*))$`,
  'i',
);

/** A decimal number that is not negative; null for anything else. */
export function plainNumber(text: string): number | null {
  const trimmed = text.trim();
  return PLAIN.test(trimmed) ? Number(trimmed) : null;
}

/**
 * A duration in ms: `15`, `15ms`, `0.15s`, `500us`, `1m30s`; null for anything else.
 *
 * @param bareMs what a number without a unit counts, ms
 */
export function durationMs(text: string, bareMs = 1): number | null {
  const bare = plainNumber(text);
  if (bare !== null) return bareMs === 1 ? bare : tidy(bare * bareMs);
  const trimmed = text.trim();
  let sum = 0;
  let at = 0;
  while (at < trimmed.length) {
    PART.lastIndex = at;
    const [part = '', amount = '', unit = ''] = PART.exec(trimmed) ?? [];
    const name = unit.toLowerCase();
    const unitMs = Object.hasOwn(UNITS_MS, name) ? UNITS_MS[name] : undefined;
    if (unitMs === undefined) return null;
    sum += Number(amount) * unitMs;
    at += part.length;
  }
  return at === 0 ? null : tidy(sum);
}

/** A share from 0 to 1: `0.05` or `5%`; null for anything else. */
export function shareIn(text: string): number | null {
  const trimmed = text.trim();
  const isPercent = trimmed.endsWith('%');
  const value = plainNumber(isPercent ? trimmed.slice(0, -1) : trimmed);
  if (value === null) return null;
  const share = isPercent ? tidy(value / 100) : value;
  return share <= 1 ? share : null;
}

/**
 * Two durations in ms, in the order they were written: `150-300`, `150–300`, `150..300`, `150 to 300`. A unit after the
 * second holds for both: `0.15-0.3s`.
 */
export function rangeMs(text: string): readonly [number, number] | null {
  const [, first = '', second = '', unit = ''] = RANGE.exec(text.trim()) ?? [];
  const from = durationMs(plainNumber(first) === null ? first : first + unit);
  const to = durationMs(second);
  return from === null || to === null ? null : [from, to];
}

/**
 * What someone typed into a field that has its unit behind it: `15`, `15ms` or `0.015s` where that is ms, `5` or `5%`
 * where it is %. A comma may be the decimal point, except in a number such as `2,500`, which has two readings.
 */
export function numberInField(text: string, unit: string): number | null {
  if (isAmbiguous(text.trim()) && text.includes(',')) return null;
  const typed = text.trim().replace(',', '.');
  if (unit === 'ms') return durationMs(typed);
  return plainNumber(unit !== '' && typed.endsWith(unit) ? typed.slice(0, -unit.length) : typed);
}

/** Without what arithmetic on tenths leaves behind. */
function tidy(value: number): number {
  return Number(value.toPrecision(12));
}
