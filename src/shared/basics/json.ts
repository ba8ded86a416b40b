import { MAX_DEPTH, MAX_TOKENS, tooDeep, tooMany } from './limits';

/**
 * `JSON.parse` within the limits. They are checked first, because a few megabytes of brackets fill the heap.
 *
 * @param name the subject of an error's sentence
 * @throws LimitError, SyntaxError
 */
export function parseLimitedJson(text: string, name: string, maxValues = MAX_TOKENS): unknown {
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

/** Null for invalid JSON. @throws LimitError */
export function jsonOrNull(text: string, name: string, maxValues?: number): unknown {
  try {
    return parseLimitedJson(text, name, maxValues);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
