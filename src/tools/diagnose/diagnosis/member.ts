import type { NodeId } from '../../../shared/basics/ids';
import type { QuotedLine } from '../../../shared/diagnosis/findings';
import type { Sign } from '../logs/dialect';
import type { KeptLine } from '../logs/logStream';

const MAX_QUOTE = 400;

export interface Member {
  /** Its place among the members, from 1. */
  readonly node: NodeId;
  name: string;
  /** The logs state its name. */
  isNamed: boolean;
  log: MemberLog | null;
  /** A log reports that it has left the cluster. */
  isRemoved?: boolean;
}

export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A period whose lines may be missing from a log. */
export interface Gap extends Span {
  /** The files on both sides, if their numbers show that a rotated file is missing. */
  readonly missingBetween?: readonly string[];
}

export interface MemberLog {
  /** In order of time. */
  readonly events: readonly LogEvent[];
  /** Null without timestamps: only the order of its events is known then. */
  span: Span | null;
  /** In order of time. */
  gaps: readonly Gap[];
  /** Lines may have been left out, so the absence of a message proves nothing. */
  readonly isPartial: boolean;
  readonly isMixed: boolean;
}

export interface LogEvent<S extends Sign = Sign> {
  readonly member: Member;
  readonly sign: S;
  /** The other member that the sign names, if it is a known one. */
  readonly peer: Member | null;
  readonly line: KeptLine;
  atMs: number;
}

export type EventOf<T extends Sign['type']> = LogEvent<Extract<Sign, { type: T }>>;

export function is<T extends Sign['type']>(type: T): (event: LogEvent) => event is EventOf<T> {
  return (event): event is EventOf<T> => event.sign.type === type;
}

export function isTimeout({ sign }: LogEvent): boolean {
  return sign.type === 'fact' && sign.fact.type === 'timerFired';
}

/** The term that an event is about. */
export function termOf({ sign }: LogEvent): number | null {
  if (sign.type === 'fact') return 'term' in sign.fact ? sign.fact.term : null;
  return 'term' in sign ? (sign.term ?? null) : null;
}

/** The leader that an event names as the current one. */
export function leaderIn(event: LogEvent): Member | null {
  const { sign, member, peer } = event;
  if (sign.type === 'won') return member;
  if (sign.type === 'follows') return peer;
  if (sign.type !== 'fact') return null;
  const { fact } = sign;
  if (fact.type === 'leaderRecognised') return peer;
  return fact.type === 'roleChanged' && fact.role === 'leader' ? member : null;
}

/** Only a leader, or one that just was, logs these. */
export function showsLeading({ sign, member, peer }: LogEvent): boolean {
  if (sign.type === 'higherTerm') return sign.term === undefined;
  if (sign.type === 'leaderLost') return peer === member;
  return sign.type === 'quorumLost' || sign.type === 'handingOver' || sign.type === 'deposed';
}

/** The place of the first event after `ms`. */
export function placeAfter(events: readonly { readonly atMs: number }[], ms: number): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((events[middle]?.atMs ?? Infinity) <= ms) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** After `fromMs`, up to `toMs`. */
export function eventsBetween({ log }: Member, fromMs: number, toMs: number): readonly LogEvent[] {
  return log?.events.slice(placeAfter(log.events, fromMs), placeAfter(log.events, toMs)) ?? [];
}

/** The stretch of the log without gaps that contains `ms`, or else the nearest one before it. */
export function stretchAt({ log }: Member, ms: number): Span | null {
  if (log === null || log.span === null) return null;
  const next = log.gaps.findLastIndex(({ toMs }) => toMs <= ms) + 1;
  return {
    fromMs: log.gaps[next - 1]?.toMs ?? log.span.fromMs,
    toMs: log.gaps[next]?.fromMs ?? log.span.toMs,
  };
}

/** Is the log unfiltered and without gaps from `fromMs` up to the event? Only then is its silence evidence. */
export function isCompleteSince({ member, atMs }: LogEvent, fromMs: number): boolean {
  return member.log?.isPartial === false && (stretchAt(member, atMs)?.fromMs ?? Infinity) <= fromMs;
}

export function timeOf({ member, atMs }: LogEvent): number | null {
  return member.log?.span === null ? null : atMs;
}

/** Each line once, in order of time. */
export function quoted(events: readonly (LogEvent | undefined)[]): QuotedLine[] {
  const byLine = new Map(events.filter((event) => event !== undefined).map((event) => [event.line, event]));
  return [...byLine.values()]
    .sort((a, b) => a.atMs - b.atMs || (a.member === b.member ? a.line.line - b.line.line : 0))
    .map((event) => {
      const { file, line, text } = event.line;
      const short = text.length > MAX_QUOTE ? `${text.slice(0, MAX_QUOTE)}…` : text;
      return { file, line, member: event.member.name, atMs: timeOf(event), text: short };
    });
}
