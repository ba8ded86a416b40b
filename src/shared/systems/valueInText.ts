import { ownValue } from '../basics/ownValue';
import { durationMs } from '../basics/quantity';

/** Resolves a variable name to its value in ms. If the text does not define the variable, returns `fallback` or NaN. */
export type Resolve = (name: string, fallback?: number) => number;

/** The variable name that stands for a template's expression, if that is more than a name. */
export const EXPRESSION = 'template';

const GO_UNITS_MS: Readonly<Record<string, number>> = {
  Nanosecond: 1e-6,
  Microsecond: 1e-3,
  Millisecond: 1,
  Second: 1000,
  Minute: 60_000,
  Hour: 3_600_000,
};

const DIGITS = String.raw`(?:\d[\d_]*(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?`;
/** Matches a factor: a literal (`5`, `1s500ms`, `5 seconds`), a name (`time.Second`, `$TIMEOUT`) or a `(`. */
const FACTOR = new RegExp(
  String.raw`\s*(?:((?:${DIGITS}[a-zµμ]*)+)([ \t][a-zµμ]+)?|(\$?[A-Za-z_][\w.]*)(\s*\()?|(\())`,
  'iy',
);
const OPERATOR = /\s*([*/])/y;
/** Matches a plus or minus operator. A minus needs blanks on both sides, to tell it from the start of a flag. */
const SIGN = /[ \t]*(\+)(?!\+)|[ \t]+(-)[ \t]+(?=[\w(])/y;
const CLOSING = /\s*\)/y;
/** Matches a valid end of a value. A comma before a digit, as in `5,000`, is not one. */
const END = /\s|[;})\]"'`\\#/|]|,(?!\d)|$/y;

const MAX_BRACKETS = 10;

interface Quantity {
  readonly value: number;
  /** True if the value is a duration rather than a plain number. */
  readonly hasUnit: boolean;
  /** Offset in the text just after the value. */
  readonly end: number;
}

/**
 * Parses the number or duration at the start of a text: `5000"`, `3 * time.Second`, `${TIMEOUT:-5000}`, or `true` (1).
 * Returns durations in ms, and NaN if there is no number.
 *
 * @param bareMs the unit of a number written without one, in ms
 */
export function valueAtStart(text: string, bareMs: number, resolve: Resolve): number {
  const bare = text.replace(/^\s*\\?["'`]?\s*/, '');
  const word = /^(?:(true|on|yes)|false|off|no)\b/i.exec(bare);
  if (word !== null) return word[1] === undefined ? 0 : 1;
  // Match a variable reference: `${NAME}`, `$(NAME)`, or `${NAME:-5}` with a default.
  const [, name, otherwise] = /^\$[{(](\w+)(?::?-([^})]*))?[})]/.exec(bare) ?? [];
  if (name !== undefined)
    return resolve(name, otherwise === undefined ? undefined : valueAtStart(otherwise, bareMs, resolve));
  const isNegative = bare.startsWith('-');
  const quantity = sum(bare, isNegative ? 1 : 0, { bareMs, resolve, brackets: 0 });
  END.lastIndex = quantity?.end ?? 0;
  if (quantity === null || !END.test(bare)) return Number.NaN;
  const value = quantity.hasUnit ? quantity.value : quantity.value * bareMs;
  return (isNegative ? -1 : 1) * Number(value.toPrecision(12));
}

interface Reading {
  readonly bareMs: number;
  readonly resolve: Resolve;
  readonly brackets: number;
}

/** Parses a sum or difference, such as `time.Second + 500*time.Millisecond`. Returns null if it is invalid. */
function sum(text: string, start: number, reading: Reading): Quantity | null {
  let result = product(text, start, reading);
  while (result !== null) {
    const sign = match(SIGN, text, result.end);
    if (sign === null) return result;
    const next = product(text, sign.end, reading);
    if (next?.hasUnit !== result.hasUnit) return null;
    const value = sign.groups[1] === undefined ? result.value - next.value : result.value + next.value;
    result = { ...next, value };
  }
  return null;
}

/** Parses a product or quotient, such as `3 * time.Second` or `2 * time.Minute / 3`. Returns null if it is invalid. */
function product(text: string, start: number, reading: Reading): Quantity | null {
  let result = factor(text, start, reading);
  while (result !== null) {
    const operator = match(OPERATOR, text, result.end);
    const next = operator && factor(text, operator.end, reading);
    if (operator === null || next === null) return result;
    // If both factors are durations, one is really a count: in `n * time.Second`, the variable n was resolved to ms.
    const countMs = result.hasUnit && next.hasUnit ? reading.bareMs : 1;
    result = {
      value: operator.groups[1] === '*' ? (result.value * next.value) / countMs : result.value / next.value,
      hasUnit: result.hasUnit || next.hasUnit,
      end: next.end,
    };
  }
  return null;
}

function factor(text: string, start: number, reading: Reading): Quantity | null {
  const found = match(FACTOR, text, start);
  if (found === null) return null;
  const [, amount, unitApart = '', name = '', call, bracket] = found.groups;
  if (amount !== undefined) {
    const digits = amount.replaceAll('_', '');
    const hasUnit = /[a-zµμ]$/i.test(digits);
    const withUnit = hasUnit ? null : durationMs(digits + unitApart);
    if (unitApart !== '' && withUnit !== null) return { value: withUnit, hasUnit: true, end: found.end };
    const value = durationMs(digits);
    return value === null ? null : { value, hasUnit, end: found.end - unitApart.length };
  }
  if (bracket !== undefined || (call !== undefined && /(^|\.)(Duration|float64|int64)$/.test(name))) {
    if (reading.brackets === MAX_BRACKETS) return null;
    const inside = sum(text, found.end, { ...reading, brackets: reading.brackets + 1 });
    const closing = inside && match(CLOSING, text, inside.end);
    return inside && closing && { ...inside, end: closing.end };
  }
  if (call !== undefined) return null;
  const unitMs = name.startsWith('time.') ? ownValue(GO_UNITS_MS, name.slice('time.'.length)) : undefined;
  const value = unitMs ?? reading.resolve(name.replace(/^\$?(?:.*\.)?/, ''));
  return Number.isNaN(value) ? null : { value, hasUnit: true, end: found.end };
}

function match(pattern: RegExp, text: string, at: number) {
  pattern.lastIndex = at;
  const groups = pattern.exec(text);
  return groups && { groups, end: pattern.lastIndex };
}
