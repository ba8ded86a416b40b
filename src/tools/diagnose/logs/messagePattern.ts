/** The pattern of a message: its words without addresses, IDs, numbers and quoted values. */

const MAX_LENGTH = 400;
const [QUOTE, BACKSLASH, LETTER_R, EQUALS] = [34, 92, 114, 61];

const JSON_STRING = /^(?:[^"\\]|\\.)*/;
const FIELD = /\s(?!err(?:or)?=)[\w.-]+=(?:"(?:[^"\\]|\\.)*"|\S*)|\s\{".*/g;
const QUOTED = /(?<![=\w\\])"(?:[^"\\]|\\.)*"|(?<!\w)'[^']*'/g;
const VARYING = /(?<![\w./@-])(?!x509\b)[\w./@-]*\d[\w./:@µ-]*/g;

/** For people to read. @param start of the message in the line */
export function patternOf(line: string, start: number): string {
  const stringAt = (place: number): string =>
    JSON_STRING.exec(line.slice(place, place + MAX_LENGTH))?.[0] ?? '';
  const message = isInString(line, start)
    ? stringAt(start)
    : line.slice(start, start + MAX_LENGTH).replaceAll(FIELD, '');
  const error = errorStart(line, start);
  return `${message}${error < 0 ? '' : `: ${stringAt(error)}`}`
    .replaceAll(QUOTED, '*')
    .replaceAll(VARYING, (word) => (word.endsWith(':') ? '*:' : '*'))
    .replace(/[\s:]+$/, '');
}

/** A hash that stands in for `patternOf` on every line of a log, because it allocates nothing. */
export function patternKey(line: string, start: number): number {
  const key = hashOfWords(line, start, 0, isInString(line, start));
  const error = errorStart(line, start);
  return error < 0 ? key : hashOfWords(line, error, key, true);
}

function isInString(line: string, start: number): boolean {
  return line.charCodeAt(start - 1) === QUOTE || line.startsWith('"memberlist: ', start - 13);
}

/** Where the value of an error field in JSON or in PD's brackets begins; -1 without one. */
function errorStart(line: string, start: number): number {
  const name = line.endsWith(']')
    ? '[error='
    : isInString(line, start) || line.endsWith('}')
      ? 'rror":'
      : null;
  const field = name === null ? -1 : line.indexOf(name, start);
  return field < 0 ? -1 : line.indexOf('"', field + 6) + 1 || -1;
}

/** Skips words with a digit, and quoted text other than an `error="…"`. */
function hashOfWords(line: string, start: number, seed: number, endsAtQuote: boolean): number {
  const end = Math.min(line.length, start + MAX_LENGTH);
  let [hash, word] = [seed, 0];
  let [hasDigit, isQuoted] = [false, false];
  for (let at = start; at < end; at += 1) {
    const code = line.charCodeAt(at);
    if (code === BACKSLASH) at += 1;
    else if (code === QUOTE) {
      if (endsAtQuote) break;
      isQuoted = !isQuoted && !(line.charCodeAt(at - 1) === EQUALS && line.charCodeAt(at - 2) === LETTER_R);
    } else if (isQuoted) continue;
    else if (code === 32 || code === EQUALS) {
      if (!hasDigit) hash = (Math.imul(hash, 33) + word) | 0;
      word = 0;
      hasDigit = false;
    } else if (code >= 48 && code <= 57) hasDigit = true;
    else word = (Math.imul(word, 31) + code) | 0;
  }
  return (hasDigit ? hash : Math.imul(hash, 33) + word) & 0x3fffffff;
}
