/** Number of leading characters of a log message that its pattern is computed from. */

const MAX_LENGTH = 400;
const STRING = String.raw`[^"\\]*(?:\\.[^"\\]*)*`;
const JSON_STRING = new RegExp(`^${STRING}`);
const ERROR_FIELD = /rror(?:": ?|=)"/g;
const FIELD = String.raw`\s(?!err(?:or)?=)[\w.-]+=(?:"${STRING}"|\S*)|\s\{".*`;
const QUOTED = String.raw`(?<![=\w\\])"${STRING}"|(?<!\w)'[^']*'`;
const VARYING = String.raw`[\w./@:µ-]*[\w/]`;
/** Splits a message into literal text, each followed by a field, a quoted value or a word with a digit. */
const MASKS = new RegExp(
  String.raw`(${FIELD})|(${QUOTED})|((?<![\w./@-])(?!x509\b)(?=[\w./@-]*\d)${VARYING})`,
);

/** Whether a line's message, which begins at `start`, has a certain pattern. */
export type PatternTest = (line: string, start: number) => boolean;

/**
 * Returns a message's pattern: its text with addresses, IDs, numbers and quoted values masked.
 *
 * @param start offset of the message in the line
 */
export function patternOf(line: string, start: number): string {
  const error = errorStart(line, start);
  const parts = [textAt(line, start), ...(error < 0 ? [] : [textAt(line, error)])];
  return parts
    .map((text) => masked(text, (words) => words, ['', '*', '*']).replace(/[\s:]+$/, ''))
    .join(': ');
}

/** Builds a test for lines with the same pattern as `model`. The test is several times faster than `patternOf`. */
export function testFor(model: string, modelStart: number): PatternTest {
  const modelError = errorStart(model, modelStart);
  const [message, error] = [modelStart, modelError].map((start) => {
    if (start < 0) return null;
    const text = textAt(model, start);
    const end = text.length === MAX_LENGTH ? '' : isInString(model, start) ? '"' : '$';
    const escaped = (words: string): string => RegExp.escape(words);
    return new RegExp(masked(text, escaped, [`(?:${FIELD})`, `(?:${QUOTED})`, VARYING]) + end, 'y');
  });
  return (line, start) => {
    if (!matchesAt(message, line, start)) return false;
    const place = errorStart(line, start);
    return place < 0 ? modelError < 0 : matchesAt(error, line, place);
  };
}

function matchesAt(words: RegExp | null | undefined, line: string, start: number): boolean {
  if (!words) return false;
  words.lastIndex = start;
  return words.test(line);
}

function masked(text: string, literal: (words: string) => string, masks: readonly string[]): string {
  const pieces: readonly (string | undefined)[] = text.split(MASKS);
  return pieces
    .map((piece, place) => (piece === undefined ? '' : (masks[(place % 4) - 1] ?? literal(piece))))
    .join('');
}

function textAt(line: string, start: number): string {
  const text = line.slice(start, start + MAX_LENGTH);
  return isInString(line, start) ? (JSON_STRING.exec(text)?.[0] ?? '') : text;
}

function isInString(line: string, start: number): boolean {
  return line[start - 1] === '"' || line.startsWith('"memberlist: ', start - 13);
}

/** Returns the offset of the error field's value in a JSON or PD-style line, or -1 if there is none. */
function errorStart(line: string, start: number): number {
  if (!isInString(line, start) && !line.endsWith('}')) return -1;
  ERROR_FIELD.lastIndex = start;
  return ERROR_FIELD.test(line) ? ERROR_FIELD.lastIndex : -1;
}
