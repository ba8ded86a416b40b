import { basename } from 'node:path';
import type { LogTime } from '../../../shared/delays/logTime';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import { ComplaintTally } from './complaintTally';
import type { Dialect, Message, Sign } from './dialect';
import type { LastWords } from './lastWords';
import { copyOf, hasOwnHeader, messageAt, timeOfLine, type LogLine } from './lineFormats';

const MAX_BANNER_LINES = 40;
const MAX_KEPT_LENGTH = 4000;
/** Number of steps in time, in one direction more than in the other, that settles the order of a log. */
const DECISIVE_STEPS = 20;
const MAX_ORDERED_LINES = 2000;
/** Typical grep patterns. A log in which every line matches the same one is assumed to be filtered. */
const SEARCHES = [
  /raft|lead|elect|term|vote|candidate|heartbeat|state|sync|became|entering/i,
  /warn|\bWRN\b|\bERR|error| [WE] \| /i,
];

/** A log line that is relevant to elections and is kept for analysis. */
export interface KeptLine {
  readonly file: string;
  readonly line: number;
  /**
   * The line's text, limited in length. A collector's additions are removed, except from a process's last words.
   */
  readonly text: string;
  readonly messageStart: number;
  /** The line's timestamp, or null. A startup banner line takes the time of the next later line. */
  time: LogTime | null;
  /** Number of captions and marks of omission before the line. */
  readonly excerpt: number;
  /** Precomputed meaning of a line about the end of the process, which the dialect's rules do not cover. */
  readonly signs?: readonly Sign[];
}

interface Repeats {
  count: number;
  readonly newest: { readonly parsed: LogLine; readonly line: number }[];
}

/** The lines of one dialect from one source in one file. Usually that is one member's log. */
export class LogStream {
  /** The election-related lines, with long runs of one message thinned. Final and in file order only after `end`. */
  readonly kept: KeptLine[] = [];
  /** Pairs of timestamps before and after each place where lines were omitted. */
  readonly cuts: (LogTime | null)[][] = [];
  /** The mark of omission or the caption that has followed the last line added, if any. */
  cutBy: 'omission' | 'caption' | null = null;
  /** True if a caption stands between two lines, which may therefore be from different members. */
  hasCaptions = false;
  readonly complaints = new ComplaintTally();
  understood = 0;
  /** Steps forward in time minus steps back, from the first lines. Negative if the log is newest first. */
  forwardSteps = 0;
  firstTime: LogTime | null = null;
  lastTime: LogTime | null = null;
  /** Index in `dialect.marks` of the best match so far, or the list's length if none has matched. */
  #mark: number;
  #searches = SEARCHES;
  #last: LogLine | null = null;
  #lastDated: LogLine | null = null;
  #undated: KeptLine[] = [];
  #hasWriter = false;
  #previousTerm: number | undefined;
  /** The lines without a timestamp, each with the time of the last line before it that has one. */
  readonly #timesBefore = new Map<KeptLine, LogTime | null>();
  /** The previous times with and without a fraction. Only like times are compared: rounding makes a time look older. */
  readonly #previousMs = new Map<boolean, number>();
  readonly #repeats = new Map<Message, Repeats>();

  constructor(
    readonly file: string,
    readonly source: string,
    readonly dialect: Dialect,
  ) {
    this.#mark = dialect.marks.length;
    this.#identify(basename(file));
  }

  /** The system that wrote the log, or null if no line has identified it yet. */
  get system(): LoggedSystem | null {
    return this.dialect.marks[this.#mark]?.[0] ?? null;
  }

  /** Whether the log looks like grep output, so that the absence of a message proves nothing. */
  get isFiltered(): boolean {
    return this.#searches.length > 0;
  }

  add(parsed: LogLine, line: number): void {
    const { text, messageStart } = parsed;
    this.understood += 1;
    const last = this.#last;
    if (this.cutBy !== null && last !== null) {
      this.hasCaptions ||= this.cutBy === 'caption';
      this.#flush();
      this.cuts.push([timeOfLine(last) ?? (this.#lastDated && timeOfLine(this.#lastDated))]);
      this.#previousMs.clear();
      [this.#undated, this.#lastDated, this.#previousTerm, this.#hasWriter] = [[], null, undefined, false];
    }
    if (Math.abs(this.forwardSteps) < DECISIVE_STEPS && this.understood <= MAX_ORDERED_LINES)
      this.#step(parsed);
    this.cutBy = null;
    this.#last = parsed;
    if (hasOwnHeader(parsed)) this.#lastDated = parsed;
    if (this.#mark > 0 && (this.understood <= 1000 || this.system === null)) this.#identify(text);
    if (this.isFiltered)
      this.#searches = this.#searches.filter((search) => search.test(text.slice(parsed.start)));
    if (this.firstTime === null || this.#undated.length > 0 || this.cuts.at(-1)?.length === 1)
      this.#date(timeOfLine(parsed));
    // Skip rule matching for a warning pattern known to have no rule, which offsets the cost of counting it.
    const hasNoRule = this.complaints.add(parsed, line)?.isModelled === false;
    const message = hasNoRule ? undefined : messageAt(this.dialect, text, messageStart)?.message;
    // Keep one line that identifies the writer, in case the log contains only warnings.
    const namesWriter =
      !this.#hasWriter &&
      this.understood <= 1000 &&
      this.dialect.writerOf?.(text.slice(messageStart)) !== undefined;
    this.#hasWriter ||= namesWriter;
    if (message === undefined) {
      if (namesWriter) this.#keep(parsed, line);
      return;
    }
    if (message.kept === undefined) this.#flush();
    else if (this.#isHeldBack(message, message.kept, parsed, line)) return;
    const kept = this.#keep(parsed, line);
    if (kept.time !== null || this.#undated.length >= MAX_BANNER_LINES) return;
    this.#timesBefore.set(kept, this.#lastDated && timeOfLine(this.#lastDated));
    this.#undated.push(kept);
  }

  /** Adds a line about the end of the process. Without a timestamp, the line takes the time of the previous one. */
  addLastWords(text: string, line: number, { start, sign }: LastWords): void {
    const own = { dialect: this.dialect, text, start, messageStart: start };
    const time = timeOfLine(own);
    const dated = time === null ? (this.#last ?? own) : own;
    if (sign?.type !== 'stopping')
      this.complaints.add(own, line, time?.hasYear === true ? own : (this.#last ?? own));
    if (sign === undefined) return;
    this.#flush();
    this.kept.push({
      file: this.file,
      line,
      text: copyOf(text.slice(0, MAX_KEPT_LENGTH)),
      messageStart: start,
      time: timeOfLine(dated),
      excerpt: this.cuts.length,
      signs: [sign.type === 'died' && time === null ? { ...sign, isUndated: true } : sign],
    });
  }

  /** @param fileSteps the `forwardSteps` of the whole file, which decide if this log's own lines show no order */
  end(fileSteps: number): void {
    this.forwardSteps ||= fileSteps;
    if (this.forwardSteps < 0) for (const [kept, time] of this.#timesBefore) kept.time = time ?? kept.time;
    this.complaints.settle();
    this.#flush();
    this.kept.sort((a, b) => a.line - b.line);
    this.lastTime = (this.#last === null ? null : timeOfLine(this.#last)) ?? this.kept.at(-1)?.time ?? null;
    this.#last = this.#lastDated = null;
  }

  #identify(text: string): void {
    const place = this.dialect.marks.findIndex(([, mark], at) => at < this.#mark && mark.test(text));
    if (place >= 0) this.#mark = place;
  }

  #step(parsed: LogLine): void {
    const time = timeOfLine(parsed);
    if (time === null) return;
    const term = Number(/(?:\[term:? | at term )(\d+)/.exec(parsed.text)?.[1] ?? this.#previousTerm ?? NaN);
    const stepMs = time.ms - (this.#previousMs.get(time.isWholeSecond) ?? time.ms);
    // A whole election can fit into one second, so the terms decide between equal times.
    this.forwardSteps += Math.sign(stepMs || term - (this.#previousTerm ?? term)) || 0;
    this.#previousMs.set(time.isWholeSecond, time.ms);
    if (!Number.isNaN(term)) this.#previousTerm = term;
  }

  #date(time: LogTime | null): void {
    if (time === null) return;
    this.firstTime ??= time;
    if (this.cuts.at(-1)?.length === 1) this.cuts.at(-1)?.push(time);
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
      excerpt: this.cuts.length,
    };
    this.kept.push(kept);
    return kept;
  }
}

/** Strips a trailing host column, or a pager's truncation mark with the cut word, which may be a partial number. */
function withoutSuffix(text: string): string {
  if (text.endsWith('>') || text.endsWith('…')) return text.replace(/[\w.]{0,40}.$/, '');
  return text.includes('\t') ? text.replace(/\t[\w.-]+$/, '') : text;
}
