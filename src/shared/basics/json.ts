import { MAX_DEPTH, MAX_TOKENS, tooDeep, tooMany } from './limits';

/**
 * Parses JSON after checking the limits on depth and value count, because a few megabytes of brackets would exhaust the
 * heap.
 *
 * @param name name of the input, which begins the error message
 * @throws LimitError if a limit is exceeded, or SyntaxError if the JSON is invalid
 */
export function parseLimitedJson(text: string, name: string, maxValues = MAX_TOKENS): unknown {
  // Most texts are too small to exceed a limit, and a list of runs reads thousands of them.
  if (text.length <= maxValues && (text.match(/[[{]/g)?.length ?? 0) <= MAX_DEPTH) return JSON.parse(text);
  let depth = 0;
  let values = 0;
  let isQuoted = false;
  for (let at = 0; at < text.length; at += 1) {
    const character = text[at];
    if (character === '"') isQuoted = !isQuoted;
    else if (isQuoted) at += character === '\\' ? 1 : 0;
    else if (character === ']' || character === '}') {
      // JSON.parse stops at the end of the first value.
      if (--depth <= 0) break;
    } else if (character === '[' || character === '{' || character === ',') {
      if (character !== ',' && ++depth > MAX_DEPTH) throw tooDeep(name);
      if (++values > maxValues) throw tooMany(name, maxValues, 'values');
    }
  }
  return JSON.parse(text);
}

/**
 * Parses JSON, or returns null if it is invalid.
 *
 * @throws LimitError if the input is too deeply nested or has too many values
 */
export function jsonOrNull(text: string, name: string, maxValues?: number): unknown {
  try {
    return parseLimitedJson(text, name, maxValues);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
