import { parseEDNString } from 'edn-data';
import { messageOf } from '../../../shared/basics/errors';
import { isRecord } from '../../../shared/basics/isRecord';
import { MAX_DEPTH } from '../../../shared/basics/limits';
import { BadLine } from '../traceParser';
import { plainEdn } from './plainEdn';

const OPTIONS = {
  listAs: 'array',
  tagHandlers: { inst: (val: unknown) => ({ tag: 'inst', val }), exact: (sym: unknown) => ({ sym }) },
} as const;

/**
 * Matches the tokens that edn-data misparses: it joins the tokens around a comment, treats the character `\(` as a
 * bracket and `##Inf` as a tag, rounds long integers, and makes 1.0 equal to 1. Strings are matched only to skip them.
 */
const MISREAD =
  /"[^"\\]*(?:\\.[^"\\]*)*"|;[^\n\r]*|\\.|(?<![^\s,[({])(?:##[\w-]+|[-+]?(?:\d{16,}|\d+[.eE][\d.eE+-]*M?))(?![^\s,;\])}])/gs;
const MAY_BE_MISREAD = /[;\\]|##|\d[.eE]|\d{16}/;

/**
 * Parses a sequence of EDN values whose brackets are balanced. Both lists and vectors become arrays.
 *
 * @throws BadLine if the text is not valid EDN
 */
export function parseEdn(text: string, line: number): readonly unknown[] {
  const plain = plainEdn(text);
  if (plain !== null) return plain;
  try {
    const safe = MAY_BE_MISREAD.test(text) ? text.replaceAll(MISREAD, respelled) : text;
    const values = parseEDNString(`[${safe}]`, OPTIONS);
    if (Array.isArray(values)) return values;
  } catch (error) {
    throw new BadLine(line, `this is not valid EDN: ${messageOf(error)}`);
  }
  throw new BadLine(line, 'this is not valid EDN');
}

function respelled(token: string): string {
  if (token.startsWith('"')) return token;
  if (token.startsWith(';')) return ' ';
  if (token.startsWith('\\'))
    return /\w/.test(token) ? token : `\\u${token.charCodeAt(1).toString(16).padStart(4, '0')}`;
  return /^[-+]?\d+$/.test(token) ? `${token}N` : `#exact "${token}"`;
}

/** Returns the name of an EDN keyword or of its JSON equivalent, a string; null for any other value. */
export function keywordOf(value: unknown): string | null {
  if (typeof value === 'string') return value;
  return isRecord(value) && typeof value['key'] === 'string' ? value['key'] : null;
}

export function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}

/**
 * Serializes a value as EDN for comparison, with sets and maps sorted. Decimals parsed from EDN keep their spelling.
 * @throws BadLine if the value is nested too deeply
 */
export function printEdn(value: unknown, line: number, depth = 0): string {
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return String(value);
  if (typeof value === 'string') return JSON.stringify(value);
  if (depth > MAX_DEPTH) throw new BadLine(line, `it has more than ${MAX_DEPTH} levels of nesting`);
  const print = (inner: unknown): string => printEdn(inner, line, depth + 1);
  if (Array.isArray(value)) return `[${value.map(print).join(' ')}]`;
  if (!isRecord(value)) return 'nil';
  const { key, sym, char, tag, val, set, map } = value;
  if (typeof key === 'string') return `:${key}`;
  if (typeof sym === 'string') return sym;
  if (typeof char === 'string') return `\\${char}`;
  if (Array.isArray(set)) return `#{${set.map(print).sort().join(' ')}}`;
  if (!Array.isArray(map)) return `#${String(tag)} ${print(val)}`;
  const entries = map.filter(isPair).map((entry) => entry.map(print).join(' '));
  return `{${entries.sort().join(', ')}}`;
}
