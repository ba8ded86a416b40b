import { LabError } from '../basics/errors';
import { PAIR_START } from '../delays/placesText';

/** Maximum number of cells in a sweep, and of values on one axis. */
export const MAX_CELLS = 2500;

const VALUES_HELP =
  'values must be a list such as 0,5,10, or a range with a step such as 0..30/5 (or a factor: 1..64x2)';

export const COMMA_BETWEEN_VALUES = new RegExp(`,(?!${PAIR_START})`);
const MAX_RANGE_LENGTH = 500;
const NUMBER = /\d+(?:\.\d+)?/g;
/** Matches a range with a step (`0..30/5`) or a factor (`1..64x2`). The step may repeat the values' unit. */
const RANGE = /^(.+?)\.\.(.+?)\s*([/x])\s*(\d+(?:\.\d+)?)\s*(%|[a-zµμ]*)$/;

/**
 * Expands a comma-separated list of values and ranges. The two ends of a range may differ only in their numbers, and
 * the numbers that differ advance together: `0..30/5`, `10%..50%/10`, `150-200..150-300/25`,
 * `uniform:1:2..uniform:4:5/1`, `1..64x2`. The end is included if a step lands on it.
 * @param isValue returns true for a single value that looks like a range, such as the election timeout `150..300`
 * @throws LabError `bad-argument` with the allowed syntax
 */
export function expandValues(text: string, isValue: (part: string) => boolean = () => false): string[] {
  const values: string[] = [];
  for (const part of text.split(COMMA_BETWEEN_VALUES)) {
    values.push(...expandRange(part.trim(), isValue));
    if (values.length > MAX_CELLS) throw tooMany(text);
  }
  return values;
}

function expandRange(text: string, isValue: (part: string) => boolean): string[] {
  if (text === '') throw new LabError('bad-argument', `A value is missing: ${VALUES_HELP}.`);
  if (!text.includes('..') || isValue(text)) return [text];
  if (text.length > MAX_RANGE_LENGTH)
    throw new LabError(
      'bad-argument',
      `A range can have at most ${MAX_RANGE_LENGTH} characters: list the values instead.`,
    );
  const [, from, to, kind, amount, unit = ''] = RANGE.exec(text) ?? [];
  if (from === undefined || to === undefined || amount === undefined) {
    throw new LabError('bad-argument', `"${text}" has no step: ${VALUES_HELP}.`);
  }
  if (
    from.replace(NUMBER, '#') !== to.replace(NUMBER, '#') ||
    (unit !== '' && unit !== '%' && unit !== /[a-zµμ]*$/.exec(to)?.[0])
  ) {
    throw new LabError(
      'bad-argument',
      `"${from}", "${to}" and the step "${amount}${unit}" do not have the same form: ${VALUES_HELP}.`,
    );
  }
  const start = numbersOf(from);
  const end = numbersOf(to);
  const step = Number(amount);
  const count = kind === 'x' ? factorsBetween(start, end, step) : stepsBetween(start, end, step);
  if (count === null) throw new LabError('bad-argument', `"${text}" never reaches its end: ${VALUES_HELP}.`);
  if (count >= MAX_CELLS) throw tooMany(text);
  return Array.from({ length: count + 1 }, (_, i) => {
    let at = 0;
    return from.replace(NUMBER, () => {
      const first = start[at] ?? 0;
      const moves = first !== end[at];
      at += 1;
      return String(moves ? tidy(kind === 'x' ? first * step ** i : first + step * i) : first);
    });
  });
}

/** Counts the whole steps from `start` to `end`. Null unless all numbers that differ increase by the same amount. */
function stepsBetween(start: readonly number[], end: readonly number[], step: number): number | null {
  const distances = start.map((first, i) => tidy((end[i] ?? 0) - first)).filter((distance) => distance !== 0);
  return whole(distances, (distance) => distance / step);
}

function factorsBetween(start: readonly number[], end: readonly number[], factor: number): number | null {
  const ratios = start.map((first, i) => (end[i] ?? 0) / first).filter((ratio) => ratio !== 1);
  return factor <= 1 ? null : whole(ratios, (ratio) => Math.log(ratio) / Math.log(factor));
}

function whole(spans: readonly number[], count: (span: number) => number): number | null {
  const [first] = spans;
  if (first === undefined) return 0;
  if (spans.some((span) => Math.abs(span - first) > 1e-9 * Math.abs(first))) return null;
  const steps = Math.floor(count(first) + 1e-9);
  return Number.isFinite(steps) && steps >= 0 ? steps : null;
}

function numbersOf(text: string): number[] {
  return Array.from(text.matchAll(NUMBER), ([digits]) => Number(digits));
}

/** Rounds away floating-point error, as in 0.1 + 0.2. */
function tidy(value: number): number {
  return Number(value.toPrecision(12));
}

function tooMany(text: string): LabError {
  return new LabError('bad-argument', `"${text}" gives more than ${MAX_CELLS} values: use a larger step.`);
}
