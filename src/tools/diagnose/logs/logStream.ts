import { basename } from 'node:path';
import { timeIn, type LogTime } from '../../../shared/delays/logTime';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import { ComplaintTally } from './complaintTally';
import type { Dialect, Message, Sign } from './dialect';
import { copyOf, messageAt, type LogLine } from './lineFormats';
import { timeOfLine } from './lineTime';

const MAX_BANNER_LINES = 40;
const MAX_KEPT_LENGTH = 4000;
/** A log of which every line matches one of these was probably searched for it. */
const SEARCHES = [
  /raft|lead|elect|term|vote|candidate|heartbeat|state|sync|became|entering/i,
  /warn|\bWRN\b|\bERR|error| [WE] \| /i,
];

/** A line that concerns elections. */
export interface KeptLine {
  readonly file: string;
  readonly line: number;
  /** Without wrappers. */
  readonly text: string;
  readonly messageStart: number;
  /** A banner has the time of the next line. */
  time: LogTime | null;
  /** For lines of the service manager, whose messages are not the dialect's. */
  readonly signs?: readonly Sign[];
}

interface Repeats {
  count: number;
  readonly newest: { readonly parsed: LogLine; readonly line: number }[];
}

/** The lines of one dialect from one source in one file. Usually that is one member's log. */
export class LogStream {
  readonly file: string;
  readonly source: string;
  readonly dialect: Dialect;
  /** In the order of the file, after `end`. */
  readonly kept: KeptLine[] = [];
  /** The times before and after each place where lines were left out. */
  readonly cuts: (LogTime | null)[][] = [];
  /** Lines were left out after the last one. */
  isCut = false;
  readonly complaints = new ComplaintTally();
  understood = 0;
  firstTime: LogTime | null = null;
  lastTime: LogTime | null = null;
  /** The place of the best mark so far among the dialect's. */
  #mark: number;
  #searches = SEARCHES;
  #last: LogLine | null = null;
  #undated: KeptLine[] = [];
  readonly #repeats = new Map<Message, Repeats>();

  constructor(file: string, source: string, dialect: Dialect) {
    this.file = file;
    this.source = source;
    this.dialect = dialect;
    this.#mark = dialect.marks.length;
    this.#identify(basename(file));
  }

  /** Null while it may be the log of another program. */
  get system(): LoggedSystem | null {
    return this.dialect.marks[this.#mark]?.[0] ?? null;
  }

  /** It seems to be the output of grep, so the absence of a message proves nothing. */
  get isFiltered(): boolean {
    return this.#searches.length > 0;
  }

  add(parsed: LogLine, line: number): void {
    const { text, messageStart } = parsed;
    this.understood += 1;
    if (this.isCut && this.#last !== null) this.cuts.push([this.#last, parsed].map(timeOfLine));
    this.isCut = false;
    this.#last = parsed;
    if (this.#mark > 0 && (this.understood <= 1000 || this.system === null)) this.#identify(text);
    if (this.isFiltered)
      this.#searches = this.#searches.filter((search) => search.test(text.slice(parsed.start)));
    if (this.firstTime === null || this.#undated.length > 0) this.#date(timeOfLine(parsed));
    // Skipping the dialect's rules for a known pattern pays for counting it.
    const hasNoRule = this.complaints.add(parsed, line)?.isModelled === false;
    const message = hasNoRule ? undefined : messageAt(this.dialect, text, messageStart)?.message;
    if (message === undefined) {
      // A log with only warnings needs one line that tells whose it is.
      const isWanted = this.kept.length === 0 && this.understood <= 1000;
      if (isWanted && this.dialect.writerOf?.(text.slice(messageStart)) !== undefined)
        this.#keep(parsed, line);
      return;
    }
    if (message.kept === undefined) this.#flush();
    else if (this.#isHeldBack(message, message.kept, parsed, line)) return;
    const kept = this.#keep(parsed, line);
    if (kept.time === null && this.#undated.length < MAX_BANNER_LINES) this.#undated.push(kept);
  }

  /** A process that dies or cannot start writes its last words without a header. */
  addLastWords(text: string, line: number): void {
    const last = this.#last;
    if (last !== null) this.complaints.add({ ...last, text, start: 0, messageStart: 0 }, line, last);
  }

  /** A line of the service manager about this member. */
  addSign(text: string, line: number, sign: Sign): void {
    this.#flush();
    const { file } = this;
    this.kept.push({ file, line, text: copyOf(text), messageStart: 0, time: timeIn(text), signs: [sign] });
  }

  end(): void {
    this.complaints.settle();
    this.#flush();
    this.kept.sort((a, b) => a.line - b.line);
    this.lastTime = (this.#last === null ? null : timeOfLine(this.#last)) ?? this.kept.at(-1)?.time ?? null;
    this.#last = null;
  }

  #identify(text: string): void {
    const place = this.dialect.marks.findIndex(([, mark], at) => at < this.#mark && mark.test(text));
    if (place >= 0) this.#mark = place;
  }

  #date(time: LogTime | null): void {
    if (time === null) return;
    this.firstTime ??= time;
    for (const kept of this.#undated) kept.time = time;
    this.#undated = [];
  }

  #isHeldBack(message: Message, kept: number, parsed: LogLine, line: number): boolean {
    const repeats = this.#repeats.get(message) ?? { count: 0, newest: [] };
    this.#repeats.set(message, repeats);
    repeats.count += 1;
    if (repeats.count <= kept) return false;
    repeats.newest[(repeats.count - 1) % kept] = { parsed, line };
    return true;
  }

  #flush(): void {
    for (const { newest } of this.#repeats.values())
      for (const { parsed, line } of newest) this.#keep(parsed, line);
    this.#repeats.clear();
  }

  #keep(parsed: LogLine, line: number): KeptLine {
    const { text, start, messageStart } = parsed;
    const kept = {
      file: this.file,
      line,
      text: copyOf(withoutSuffix(text.slice(start, start + MAX_KEPT_LENGTH))),
      messageStart: messageStart - start,
      time: timeOfLine(parsed),
    };
    this.kept.push(kept);
    return kept;
  }
}

/** A pager marks where it cut a line, and a cut number would pass for a smaller one. A table may end with the host. */
function withoutSuffix(text: string): string {
  if (text.endsWith('>') || text.endsWith('…')) return text.replace(/[\w.]{0,40}.$/, '');
  return text.includes('\t') ? text.replace(/\t[\w.-]+$/, '') : text;
}
