import type { LogTime } from '../../../shared/delays/logTime';
import { copyOf, messageAt, timeOfLine, type LogLine } from './lineFormats';
import { patternOf, testFor, type PatternTest } from './messagePattern';
import { STATED_CAUSES, type StatedCause } from './statedCauses';

/**
 * Maximum number of message patterns per stream. At the limit, the rarer half is dropped, sparing known causes first.
 */
const MAX_PATTERNS = 200;
/** Maximum number of bursts kept per message pattern. Beyond it, the oldest are merged. */
const MAX_BURSTS = 200;
const BURST_GAP_MS = 60_000;
/** Lines per batch. Parsing a timestamp costs as much as reading a line, so a dense batch is dated by its last line. */
const BATCH = 32;
/** Number of `patternOf` calls after which a pattern gets a faster test (`testFor`), which may evict the least used. */
const LINES_PER_TEST = 200;
const MAX_TESTS = 12;
const MAX_PEERS = 6;
const MAX_EXAMPLE = 400;

const LEVEL =
  /"(?:warn|error|fatal|panic)"| [WEC] \| |[[|\s](?:WARN|WRN|ERR|FTL|FATAL|EMER|warn\s|error\s|fatal\s|panic\s)/;
/**
 * Matches a log level in a header. journald and log collectors omit it, and then only the wording identifies a warning.
 */
const ANY_LEVEL = /level"|[A-Z]{3}| [A-Z] \| |\s(?:info|debug)\s/;
const COMPLAINING =
  /fail|error|panic|corrupt|cannot|could not|unable|mismatch|reject(?:ing|ed) (?!Msg)|too (?:long|high)|exceed|removed/i;
const NOTICE = new RegExp(STATED_CAUSES.flatMap(({ notice }) => notice ?? []).join('|'), 'iy');
/** Patterns that capture the remote peer named in a log line. The first match wins. */
const PEERS = [
  /(?:remote-peer-id(?:-from)?|remote-member-id|removed-\w+-id|[",]peer-id)": ?"(\w+)"/,
  /\b(?:peer|member|dial|read|write|remote) ([0-9a-f]{14,16})\b/,
  /\b(?:from|peer|target)(?:=|":")(?:"?\{\w+ \S+ )?([\w.[\]:-]+:\d+)/,
  /\blookup (?!for )([\w.-]+)/,
  /\bdial tcp (?:\S+->)?(\S+:\d+)/,
  /^(\S+):\d+ - rid:/,
  /^((?:tcp|ssl):\S+): /,
];

/** A run of log lines with the same pattern, normally at most a minute apart. The oldest bursts may be merged. */
export interface Burst {
  fromMs: number;
  toMs: number;
  /** Time when each peer was last mentioned, or null if the pattern has no known cause with a remedy. */
  readonly peers: Map<string, number> | null;
}

export interface PatternCount {
  readonly pattern: string;
  readonly cause: StatedCause | undefined;
  /** True if the log dialect has a rule for this message, so the election analysis already accounts for it. */
  isModelled: boolean;
  readonly example: { readonly line: number; readonly text: string; readonly time: LogTime | null };
  count: number;
  /** Number of lines that no fast test matched, so that their pattern had to be computed. */
  misses: number;
  /** Periods in which the pattern occurred. Lines without a timestamp form one burst at time 0. */
  readonly bursts: Burst[];
  readonly undated: LogLine[];
}

/** Counts a stream's warnings and errors by pattern, in bounded memory. */
export class ComplaintTally {
  readonly #byPattern = new Map<string, PatternCount>();
  /** Fast tests for frequent message patterns, most frequent first. */
  #tests: { readonly has: PatternTest; readonly counted: PatternCount }[] = [];
  readonly #unsettled = new Set<PatternCount>();

  /** The counts per message pattern. Their bursts are complete only after `settle`. */
  get patterns(): PatternCount[] {
    return [...this.#byPattern.values()];
  }

  /**
   * Counts a line if it is a warning or an error.
   *
   * @param dated the line that supplies the timestamp for `parsed`
   * @returns the count for the line's pattern, or undefined if the line is not a warning or error
   */
  add(parsed: LogLine, line: number, dated = parsed): PatternCount | undefined {
    if (!isComplaint(parsed)) return undefined;
    const counted = this.#byTest(parsed) ?? this.#byWords(parsed, line, dated);
    counted.count += 1;
    const waiting = counted.undated.push(dated);
    if (waiting === 1) this.#unsettled.add(counted);
    else if (waiting === BATCH) date(counted);
    return counted;
  }

  /** Dates and releases the buffered lines, each of which keeps its whole chunk of the file in memory. */
  settle(): void {
    for (const counted of this.#unsettled) date(counted);
    this.#unsettled.clear();
  }

  #byTest({ text, messageStart }: LogLine): PatternCount | undefined {
    for (const { has, counted } of this.#tests) if (has(text, messageStart)) return counted;
    return undefined;
  }

  #byWords(parsed: LogLine, line: number, dated: LogLine): PatternCount {
    const pattern = patternOf(parsed.text, parsed.messageStart);
    const counted = this.#byPattern.get(pattern) ?? this.#begin(copyOf(pattern), parsed, line, dated);
    counted.misses += 1;
    counted.isModelled ||= messageAt(parsed.dialect, parsed.text, parsed.messageStart) !== null;
    if (counted.misses % LINES_PER_TEST === 0) {
      const tests = [
        ...this.#tests.slice(0, MAX_TESTS - 1),
        { has: testFor(parsed.text, parsed.messageStart), counted },
      ];
      this.#tests = tests.sort((a, b) => b.counted.count - a.counted.count);
    }
    return counted;
  }

  #begin(pattern: string, parsed: LogLine, line: number, dated: LogLine): PatternCount {
    if (this.#byPattern.size >= MAX_PATTERNS) this.#forgetRarest();
    const { text, start, messageStart } = parsed;
    const message = text.slice(messageStart, messageStart + 10 * MAX_EXAMPLE);
    const example =
      copyOf(text.slice(start, start + MAX_EXAMPLE)) + (text.length > start + MAX_EXAMPLE ? '…' : '');
    const counted = {
      pattern,
      cause: STATED_CAUSES.find(({ words }) => words.test(message)),
      isModelled: false,
      example: { line, text: example, time: timeOfLine(dated) },
      count: 0,
      misses: 0,
      bursts: [],
      undated: [],
    };
    this.#byPattern.set(pattern, counted);
    return counted;
  }

  #forgetRarest(): void {
    const isStated = ({ cause }: PatternCount): number => Number(cause?.remedy !== undefined);
    const ranked = [...this.#byPattern].sort(
      ([, a], [, b]) => isStated(b) - isStated(a) || b.count - a.count,
    );
    for (const [key, counted] of ranked.slice(MAX_PATTERNS / 2)) {
      this.#byPattern.delete(key);
      this.#unsettled.delete(counted);
    }
    this.#tests = this.#tests.filter(({ counted }) => this.#byPattern.has(counted.pattern));
  }
}

function isComplaint({ text, start, messageStart }: LogLine): boolean {
  const header = text.slice(start, messageStart);
  if (LEVEL.test(header)) return true;
  NOTICE.lastIndex = messageStart;
  return NOTICE.test(text) || (!ANY_LEVEL.test(header) && COMPLAINING.test(text));
}

function date(counted: PatternCount): void {
  const { undated, bursts } = counted;
  const last = undated.at(-1);
  const isDense = last !== undefined && undated.length > MAX_PEERS && extendBurst(counted, last);
  for (const parsed of isDense ? [] : undated) {
    if (extendBurst(counted, parsed)) continue;
    const ms = timeOfLine(parsed)?.ms ?? 0;
    bursts.push({ fromMs: ms, toMs: ms, peers: counted.cause?.remedy === undefined ? null : new Map() });
    extendBurst(counted, parsed);
  }
  undated.length = 0;
  const [oldest] = bursts;
  if (oldest === undefined || bursts.length <= MAX_BURSTS) return;
  for (const { fromMs, toMs } of bursts.splice(1, bursts.length - MAX_BURSTS)) {
    oldest.fromMs = Math.min(oldest.fromMs, fromMs);
    oldest.toMs = Math.max(oldest.toMs, toMs);
  }
}

/** Adds the line to the pattern's latest burst. Returns false if there is none or it is too far off in time. */
function extendBurst({ bursts }: PatternCount, parsed: LogLine): boolean {
  const burst = bursts.at(-1);
  if (burst === undefined) return false;
  const ms = timeOfLine(parsed)?.ms ?? burst.toMs;
  if (ms < burst.fromMs - BURST_GAP_MS || ms > burst.toMs + BURST_GAP_MS) return false;
  burst.fromMs = Math.min(burst.fromMs, ms);
  burst.toMs = Math.max(burst.toMs, ms);
  const { peers } = burst;
  if (peers === null) return true;
  const message = parsed.text.slice(parsed.messageStart);
  const peer = PEERS.find((words) => words.test(message))?.exec(message)?.[1];
  if (peer !== undefined && (peers.size < MAX_PEERS || peers.has(peer)))
    peers.set(copyOf(peer), Math.max(ms, peers.get(peer) ?? ms));
  return true;
}
