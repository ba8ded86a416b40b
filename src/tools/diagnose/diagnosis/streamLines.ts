import type { LogTime } from '../../../shared/delays/logTime';
import type { Sign } from '../logs/dialect';
import { messageAt } from '../logs/lineFormats';
import type { KeptLine, LogStream } from '../logs/logStream';
import type { Span } from './member';

/** Threads write their lines slightly out of order, and some lines have whole seconds. */
export const DISORDER_MS = 1500;

export interface ReadLine {
  readonly kept: KeptLine;
  readonly message: string;
  readonly signs: readonly Sign[];
  /** 0 in a stream without timestamps. */
  readonly atMs: number;
}

export interface StreamLines {
  readonly stream: LogStream;
  /** The oldest first. */
  readonly lines: readonly ReadLine[];
  /** Null without timestamps. */
  readonly span: Span | null;
  /** The places where the author of a paste left lines out. */
  readonly cuts: readonly Span[];
}

/** @param nearMs times without a year get the one that brings them closest to this, at most a day after it */
export function linesOf(stream: LogStream, nearMs: number): StreamLines {
  const msOf = (time: LogTime | null): number | null =>
    time === null ? null : time.hasYear ? time.ms : inYearNear(time.ms, nearMs);
  const times = [stream.firstTime, ...stream.kept.map(({ time }) => time), stream.lastTime]
    .map(msOf)
    .filter((ms) => ms !== null);
  const kept = isNewestFirst(times) ? stream.kept.toReversed() : stream.kept;
  const span =
    times.length === 0
      ? null
      : { fromMs: times.reduce((a, b) => Math.min(a, b)), toMs: times.reduce((a, b) => Math.max(a, b)) };
  let latestMs = span?.fromMs ?? 0;
  const lines = kept.map((line): ReadLine => {
    const ms = msOf(line.time) ?? latestMs;
    if (ms > latestMs || ms < latestMs - DISORDER_MS) latestMs = ms;
    const message = line.text.slice(line.messageStart);
    return { kept: line, message, signs: line.signs ?? signsOf(stream, line, message), atMs: latestMs };
  });
  const cuts = stream.cuts
    .map((ends) => ends.flatMap((time) => msOf(time) ?? []))
    .flatMap(([a = 0, b = a]) => (b > a ? { fromMs: a, toMs: b } : []));
  return { stream, lines, span, cuts };
}

function signsOf({ dialect }: LogStream, { text, messageStart }: KeptLine, message: string): readonly Sign[] {
  const match = messageAt(dialect, text, messageStart);
  const signs = match?.message.read?.(match.found, text) ?? [];
  const alias = dialect.writerOf?.(message);
  return alias === undefined ? signs : [...signs, { type: 'self', kind: 'id', alias }];
}

/** Small steps count less: lines with whole seconds seem older than those before them. */
function isNewestFirst(times: readonly number[]): boolean {
  let forward = 0;
  for (const [at, ms] of times.entries()) {
    const stepMs = ms - (times[at - 1] ?? ms);
    forward += Math.max(-DISORDER_MS, Math.min(DISORDER_MS, stepMs));
  }
  return forward < -DISORDER_MS || (forward < 0 && times.every((ms, at) => ms <= (times[at - 1] ?? ms)));
}

export function inYearNear(ms: number, nearMs: number): number {
  const latestMs = nearMs + 86_400_000;
  const time = new Date(ms);
  const year = new Date(latestMs).getUTCFullYear();
  return time.setUTCFullYear(year) <= latestMs ? time.getTime() : time.setUTCFullYear(year - 1);
}
