import { messageOf } from '../../shared/basics/errors';
import { asClause } from '../../shared/basics/format';
import { parseLimitedJson } from '../../shared/basics/json';
import { LimitError, MAX_DEPTH } from '../../shared/basics/limits';
import { BadLine, CutLine } from './traceParser';

/** Valid JSON of this length cannot exceed a limit. */
const SHORT = 2 * MAX_DEPTH;

/** A field that must stay a number, a string, or (captured) an integer that a double may not hold exactly. */
const LONG_INTEGER =
  /"(?:atMs|term|index|fromIndex|afterIndex)"\s*:\s*-?\d+|"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])(-?\d{16,})(?![\d.eE])/g;

/** @throws BadLine; CutLine if an unterminated line is not JSON */
export function parseJsonRecord(text: string, line: number, isUnterminated = false): unknown {
  try {
    return text.length <= SHORT ? JSON.parse(text) : parseLimitedJson(text, 'it');
  } catch (error) {
    if (error instanceof LimitError) throw new BadLine(line, asClause(error.message));
    throw isUnterminated
      ? new CutLine(line, text)
      : new BadLine(line, `this is not valid JSON: ${messageOf(error)}`);
  }
}

/**
 * `JSON.parse` rounds integers beyond 2^53, which would make different ids equal. This parses valid JSON again with
 * each such integer replaced by the JSON text `exact(digits)`.
 */
export function withExactIntegers(parsed: unknown, text: string, exact: (digits: string) => string): unknown {
  if (!/\d{16}/.test(text)) return parsed;
  return JSON.parse(
    text.replaceAll(LONG_INTEGER, (found, digits?: string) => (digits === undefined ? found : exact(digits))),
  );
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
