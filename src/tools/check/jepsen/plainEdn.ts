const ATOM = String.raw`(?:nil|0|-?[1-9]\d{0,14})`;
const PAIR = String.raw`\[${ATOM} (?:${ATOM}|\[${ATOM} ${ATOM}\])\]`;
/** Pattern for keywords of at most 12 characters, which V8 copies. A longer substring keeps its input in memory. */
const KEYWORD = ':[a-z-]{1,11}';
const STRING = String.raw`"[ !#-[\]-~]*"`;
const PLAIN_VALUE = new RegExp(`(${KEYWORD}|${ATOM}|${STRING}|${PAIR})(?:,? |$)`, 'y');
const MAX_LENGTH = 1000;

/**
 * Fast path for parsing common EDN values: short keywords, integers, nil, pairs and strings without escapes. Returns
 * the same result as edn-data, several times faster, or null for any other text.
 */
export function plainEdn(text: string): unknown[] | null {
  if (text.length > MAX_LENGTH) return null;
  const values: unknown[] = [];
  PLAIN_VALUE.lastIndex = 0;
  while (PLAIN_VALUE.lastIndex < text.length) {
    const token = PLAIN_VALUE.exec(text)?.[1];
    if (token === undefined) return null;
    values.push(valueOf(token));
  }
  return values;
}

function valueOf(token: string): unknown {
  if (token.startsWith(':')) return { key: token.slice(1) };
  if (token.startsWith('"')) return JSON.parse(token);
  if (token.startsWith('[')) return JSON.parse(token.replaceAll(' ', ',').replaceAll('nil', 'null'));
  return token === 'nil' ? null : Number(token);
}
