import { Captions, isOmission } from './captions';
import { lastWordsIn } from './lastWords';

/** Size of the sample at the start of a file from which the wrapping is detected. */
const SAMPLE = { lines: 2000, characters: 1 << 18 };
const NARROWEST = 40;
const MAX_JOINED_LENGTH = 1 << 16;

const JSON_START = /\{ ?"(?:level|@\w+)"/;
const OPENING = new RegExp(
  String.raw`^.{0,90}?${JSON_START.source}|^\W*[A-Z][a-z]{2} +\d+ \d\d:\d\d:\d\d \S+ \S+: `,
);
const LEADING_TIME = /^[^"=]{0,60}?\d{4}[-/]\d\d[-/]\d\d?[T ]\d\d:\d\d:\d\d/;
/** Matches a collector's prefix that was left alone on a line, because the first word after it did not fit. */
const LONE_PREFIX = /^[^{]{1,80}(?:\]:?| \|) *$/;
/** Matches the spaces that fill a terminal's row where a copy has no line break before the next log line. */
const FILLED_ROW =
  /(?<=[^\s:|\]>]) {2,}(?<=.{80})(?=\{"(?:level|@)|(?:\[\d+\] |raft)?\d{4}[-/]\d\d[-/]\d\d[T ])/;
const MARGIN = /^[>\s]*/;
const SENTENCE = /^[>\s]*[A-Z][a-z]* [a-z]/;

interface Wrapping {
  readonly width: number;
  /** Length of the indentation or quotation mark that was put before each piece of a line. */
  readonly margin: number;
  /** True if lines were broken between words, and the space was dropped. */
  readonly dropsSpaces: boolean;
}

interface Reader {
  /** Receives each line of the sample, before `add` receives the first. */
  preview(text: string): void;
  add(text: string, line: number): void;
}

/** Rejoins the lines that a terminal, a pager or a mail program wrapped. A joined line keeps its first line number. */
export class LineJoiner {
  /** Number of pieces of JSON lines that fit no common width. They are dropped, because a piece can be misread. */
  unjoined = 0;
  #sample: { readonly text: string; readonly line: number }[] | null = [];
  #sampled = 0;
  #wrapping: Wrapping | null = null;
  /** Number of spaces that a terminal put after each piece, at least. Null if it put none after the lines. */
  #padding: number | null = null;
  #record = { text: '', line: 0, lastPiece: '' };
  #pass: keyof Reader = 'preview';

  constructor(private readonly reader: Reader) {}

  add(written: string, line: number): void {
    if (this.#sample === null && this.#wrapping === null && this.unjoined === 0) {
      this.reader.add(written, line);
      return;
    }
    const text = written.endsWith('\r') ? written.slice(0, -1) : written;
    this.#sampled += text.length;
    if (this.#sample === null) this.#join(text, line);
    else if (this.#sample.push({ text, line }) >= SAMPLE.lines || this.#sampled > SAMPLE.characters)
      this.#endSample();
  }

  end(): void {
    this.#endSample();
    this.#flush();
  }

  #endSample(): void {
    if (this.#sample === null) return;
    const sample = this.#sample.flatMap(({ text, line }) =>
      text.split(FILLED_ROW).map((row) => ({ text: row, line })),
    );
    this.#sample = null;
    this.#padding = paddingIn(sample.map(({ text }) => text));
    this.#wrapping = wrappingIn(sample.map(({ text }) => this.#unpadded(text)));
    for (const { text, line } of sample) this.#join(text, line);
    this.#flush();
    [this.#pass, this.unjoined] = ['add', 0];
    for (const { text, line } of sample) this.#join(text, line);
    if (this.#wrapping === null && this.unjoined === 0) this.#flush();
  }

  #join(written: string, line: number): void {
    const text = this.#unpadded(written);
    const [record, wrapping] = [this.#record, this.#wrapping];
    if (record.text.length < MAX_JOINED_LENGTH && mayContinue(record.text, text)) {
      if (wrapping !== null && isBroken(record.lastPiece, text, wrapping.width)) {
        record.text += separatorAfter(record.lastPiece, wrapping) + text.slice(wrapping.margin);
        record.lastPiece = text;
        return;
      }
      if (isOpenJson(record.text) && /":|"\}\s*$/.test(text)) {
        this.unjoined += 1;
        record.lastPiece = '';
        return;
      }
    }
    this.#flush();
    this.#record = { text, line, lastPiece: text };
  }

  /** Keeps one space beyond the padding, since a line can break after a space. */
  #unpadded(text: string): string {
    return this.#padding === null ? text : text.trimEnd() + (spacesAfter(text) > this.#padding ? ' ' : '');
  }

  #flush(): void {
    const { text, line } = this.#record;
    this.#record = { text: '', line, lastPiece: '' };
    this.reader[this.#pass](text, line);
  }
}

/** Detects wrapping: no log line is longer than some width, and text that is no log line follows those that reach it. */
function wrappingIn(lines: readonly string[]): Wrapping | null {
  const width = lines.reduce((most, text) => (isLogStart(text) ? Math.max(most, text.length) : most), 0);
  const followed = lines.flatMap((text, at) => {
    const next = lines[at + 1] ?? '';
    return isLogStart(text) && mayContinue(text, next) ? [{ text, next }] : [];
  });
  const broken = followed.filter(({ text, next }) => isBroken(text, next, width));
  const isRemark = broken.every(({ text, next }) => !isOpenJson(text) && SENTENCE.test(next));
  if (width < NARROWEST || isRemark || 2 * broken.length < followed.length) return null;
  const margin = Math.min(
    ...broken.flatMap(({ text, next }) => [text, next].map((one) => MARGIN.exec(one)?.[0].length ?? 0)),
  );
  const short = broken.filter(({ text }) => text.length < width - 2 && !text.endsWith(' '));
  return {
    width,
    margin: margin === 1 && broken[0]?.next.startsWith(' ') === true ? 0 : margin,
    dropsSpaces: 4 * short.length > broken.length,
  };
}

/** A log line does not end in a space, so spaces after most of them are a terminal's padding. */
function paddingIn(lines: readonly string[]): number | null {
  const ends = lines.filter((_, at) => isLogStart(lines[at + 1] ?? ''));
  const padded = ends.filter((text) => text.endsWith(' '));
  if (2 * padded.length <= ends.length) return null;
  return Math.min(...[...padded, ...lines.filter(isLogStart)].map(spacesAfter));
}

const spacesAfter = (text: string): number => text.length - text.trimEnd().length;

function isLogStart(text: string): boolean {
  return OPENING.test(text) || LEADING_TIME.test(text);
}

/** Whether a JSON log line lacks its end. */
function isOpenJson(text: string): boolean {
  const start = text.search(JSON_START);
  if (start < 0) return false;
  const outside = text.slice(start).replaceAll(/"(?:[^"\\]|\\.?)*(?:"|$)/g, '');
  return outside.split('{').length > outside.split('}').length;
}

/** Whether `next` can be the rest of `record`, as opposed to another log line, a caption or a mark of omission. */
function mayContinue(record: string, next: string): boolean {
  if (
    LONE_PREFIX.test(record) &&
    !LEADING_TIME.test(record) &&
    /^[>\s]*(?:\{"|(?:raft)?\d{4}[-/])/.test(next)
  )
    return true;
  if (next.trim() === '' || OPENING.test(next) || isOmission(next.trimEnd())) return false;
  if (/^[>\s]*<(?:!doctype|html)/i.test(next)) return false;
  // A single word can be a caption, but is more often the end of the line.
  if (!/^[\w.-]+ *$/.test(next) && new Captions().read(next.trimEnd(), new Set())) return false;
  if (JSON_START.test(record)) return isOpenJson(record);
  const [start, nextStart] = [record, next].map((text) => text.replace(MARGIN, '').slice(0, 6));
  return start !== nextStart && !LEADING_TIME.test(next) && lastWordsIn(next) === null;
}

/** Whether the first word of `next` would not have fitted on `piece`. */
function isBroken(piece: string, next: string, width: number): boolean {
  const word = /^[>\s]*(\S*)/.exec(next)?.[1] ?? '';
  return piece.length + 1 + word.length >= width;
}

function separatorAfter(piece: string, { width, margin, dropsSpaces }: Wrapping): string {
  if (piece.endsWith(' ')) return '';
  return piece.length < width || (dropsSpaces && piece.includes(' ', margin)) ? ' ' : '';
}
