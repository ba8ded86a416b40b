import { messageOf } from '../../shared/basics/errors';
import { asClause } from '../../shared/basics/format';
import { parseLimitedJson } from '../../shared/basics/json';
import { LimitError, MAX_DEPTH } from '../../shared/basics/limits';
import { BadLine, CutLine } from './traceParser';

/** Length up to which valid JSON cannot exceed any parsing limit, so the limit checks can be skipped. */
const SHORT = 2 * MAX_DEPTH;

/** Captures JSON integers that a double may round. Also matches strings and known numeric fields, to skip them. */
const LONG_INTEGER =
  /"(?:atMs|term|index|fromIndex|afterIndex)"\s*:\s*-?\d+|"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])(-?\d{16,})(?![\d.eE])/g;

/** @throws BadLine if the text is invalid JSON or exceeds a limit; CutLine if an unterminated line is invalid JSON */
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
 * Reparses valid JSON with each integer of 16 or more digits replaced by the JSON text `exact(digits)`. `JSON.parse`
 * rounds integers beyond 2^53, which would make distinct IDs equal.
 */
export function withExactIntegers(parsed: unknown, text: string, exact: (digits: string) => string): unknown {
  if (!/\d{16}/.test(text)) return parsed;
  return JSON.parse(
    text.replaceAll(LONG_INTEGER, (found, digits?: string) => (digits === undefined ? found : exact(digits))),
  );
}
