import type { z } from 'zod';
import { inSeries } from './format';

export const MAX_LISTED_ISSUES = 20;
const MAX_MESSAGE_LENGTH = 1000;

/** Truncates an error message, which may quote input of any length. */
export function shortened(message: string): string {
  return message.length > MAX_MESSAGE_LENGTH ? `${message.slice(0, MAX_MESSAGE_LENGTH)}…` : message;
}

/** Formats a schema's validation errors as one line of `path: reason` items separated by semicolons. */
export function issuesInWords(error: z.core.$ZodError): string {
  return shortened(error.issues.slice(0, MAX_LISTED_ISSUES).map(issueInWords).join('; '));
}

/** Formats validation errors in a call's arguments, omitting the argument index, which means nothing to the user. */
export function argumentIssuesInWords(error: z.ZodError): string {
  return error.issues.map((issue) => issueInWords({ ...issue, path: issue.path.slice(1) })).join('; ');
}

/** Formats one validation error with its path: `cluster.nodes: at most 25`. */
export function issueInWords(issue: z.core.$ZodIssue): string {
  const { path } = issue;
  const words = reasonOf(issue);
  return path.length === 0 ? words : `${path.map(String).join('.')}: ${words}`;
}

function reasonOf(issue: z.core.$ZodIssue): string {
  const { code, message } = issue;
  // Replace Zod's default messages for bounds, but keep a schema's custom message.
  if (code === 'too_big' && message.startsWith('Too big:'))
    return `${issue.inclusive === false ? 'less than' : 'at most'} ${sizeInWords(issue.maximum, issue.origin)}`;
  if (code === 'too_small' && message.startsWith('Too small:'))
    return `${issue.inclusive === false ? 'more than' : 'at least'} ${sizeInWords(issue.minimum, issue.origin)}`;
  if (!message.startsWith('Invalid ') && code !== 'unrecognized_keys') return message;
  if (code === 'unrecognized_keys') return `unknown field ${oneOf(issue.keys.map(quoted))}`;
  const taken = takenBy(issue);
  if (taken === null) return nearestReason(issue);
  // JSON and YAML have no `undefined`, so report such a value as missing.
  return message.endsWith('received undefined') ? `missing, expected ${taken}` : `expected ${taken}`;
}

/** Explains a failed union by the errors of its closest member, which is the member with the fewest errors. */
function nearestReason({ message, ...issue }: z.core.$ZodIssue): string {
  const kinds = issue.code === 'invalid_union' ? issue.errors : [];
  const [nearest] = [...kinds].sort((a, b) => a.length - b.length);
  if (nearest !== undefined) return nearest.map(issueInWords).join('; ');
  // Zod's message lists the valid discriminator values in single quotes.
  const words = Array.from(message.matchAll(/'([^']+)'/g), ([, word = '']) => word);
  return words.length > 0 ? `expected ${oneOf(words)}` : 'not allowed here';
}

const TYPES: Readonly<Record<string, string>> = {
  number: 'a number',
  int: 'a whole number',
  string: 'text',
  boolean: 'true or false',
  array: 'a list',
  object: 'fields',
  null: 'null',
};

/** Describes the type or values that the schema expected, or returns null if the error is of another kind. */
function takenBy(issue: z.core.$ZodIssue): string | null {
  if (issue.code === 'invalid_type') return TYPES[issue.expected] ?? null;
  if (issue.code === 'invalid_value') return oneOf(issue.values.map(String));
  if (issue.code !== 'invalid_union') return null;
  const each = issue.errors.map(([first]: readonly z.core.$ZodIssue[]) =>
    first?.path.length === 0 ? takenBy(first) : null,
  );
  return each.length === 0 || each.includes(null) ? null : [...new Set(each)].join(' or ');
}

const quoted = (word: string): string => `"${word}"`;

/** Joins words as alternatives: `a, b or c`. */
export function oneOf(words: readonly string[]): string {
  return inSeries(words, 'or');
}

const COUNTED: Readonly<Record<string, readonly [one: string, many: string]>> = {
  string: ['character', 'characters'],
  array: ['item', 'items'],
  set: ['item', 'items'],
};

function sizeInWords(size: number | bigint, origin: string): string {
  const [one, many] = COUNTED[origin] ?? [];
  const unit = Number(size) === 1 ? one : many;
  return unit === undefined ? String(size) : `${size} ${unit}`;
}
