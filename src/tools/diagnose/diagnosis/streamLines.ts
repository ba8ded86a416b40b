import type { LogTime } from '../../../shared/delays/logTime';
import type { Sign } from '../logs/dialect';
import { signsOf } from '../logs/lineFormats';
import type { KeptLine, LogStream } from '../logs/logStream';
import { spanOf, type Span } from './member';

/** Tolerance for out-of-order timestamps: threads interleave their lines, and some lines have only whole seconds. */
export const DISORDER_MS = 1500;

export interface ReadLine {
  readonly kept: KeptLine;
  readonly message: string;
  readonly signs: readonly Sign[];
  /**
   * Time of the line, or 0 in a stream without timestamps. A line that is untimed or slightly out of order takes the
   * time of the preceding line.
   */
  readonly atMs: number;
}

export interface StreamLines {
  readonly stream: LogStream;
  /** The stream's lines in file order, or reversed if the log was written newest first. */
  readonly lines: readonly ReadLine[];
  /** Time range that the lines cover, or null if they have no timestamps. */
  readonly span: Span | null;
  /** Time ranges in which the author of a pasted log marked lines as omitted. */
  readonly cuts: readonly Span[];
}

/**
 * Parses a stream's kept lines, reversing them if the log was written newest first.
 * @param nearMs reference time: a timestamp without a year gets the latest year that puts it at most a day after this
 */
export function linesOf(stream: LogStream, nearMs: number): StreamLines {
  const msOf = (time: LogTime | null): number | null =>
    time === null ? null : time.hasYear ? time.ms : inYearNear(time.ms, nearMs);
  const times = [stream.firstTime, ...stream.kept.map(({ time }) => time), stream.lastTime]
    .map(msOf)
    .filter((ms) => ms !== null);
  const isReversed = stream.forwardSteps < 0;
  const kept = isReversed ? stream.kept.toReversed() : stream.kept;
  const span = spanOf(times);
  let latestMs = span?.fromMs ?? 0;
  const lines = kept.map((line, at): ReadLine => {
    const ms = msOf(line.time) ?? latestMs;
    const roundingMs = line.time?.isWholeSecond === true ? 1000 : 0;
    const disorderMs = line.excerpt === kept[at - 1]?.excerpt ? DISORDER_MS : roundingMs;
    if (ms > latestMs || ms < latestMs - disorderMs) latestMs = ms;
    const signs = line.signs ?? signsOf(stream.dialect, line.text, line.messageStart);
    return { kept: line, message: line.text.slice(line.messageStart), signs, atMs: latestMs };
  });
  for (const [at, late] of lines.entries()) {
    const ms = late.kept.time?.isWholeSecond === false ? msOf(late.kept.time) : null;
    // A single late line returns to its place. Several in a row may begin the log of another member.
    if (ms === null || ms >= late.atMs || (msOf(lines[at + 1]?.kept.time ?? null) ?? Infinity) < late.atMs)
      continue;
    let place = at;
    while ((lines[place - 1]?.atMs ?? 0) > ms && lines[place - 1]?.kept.excerpt === late.kept.excerpt)
      place -= 1;
    lines.copyWithin(place + 1, place, at)[place] = { ...late, atMs: ms };
  }
  const cuts = stream.cuts
    .map((ends) => (isReversed ? ends.toReversed() : ends).flatMap((time) => msOf(time) ?? []))
    .flatMap(([a = 0, b = a]) => (b > a ? { fromMs: a, toMs: b } : []));
  return { stream, lines, span, cuts };
}

export function inYearNear(ms: number, nearMs: number): number {
  const latestMs = nearMs + 86_400_000;
  const time = new Date(ms);
  const year = new Date(latestMs).getUTCFullYear();
  return time.setUTCFullYear(year) <= latestMs ? time.getTime() : time.setUTCFullYear(year - 1);
}
