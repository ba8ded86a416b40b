import { crc32 } from 'node:zlib';
import { asClause } from '../../shared/basics/format';
import { LimitError, MAX_TRACE_LINE, sizeInWords } from '../../shared/basics/limits';
import { parseLimitedJson } from '../../shared/basics/json';
import { decoderFor } from '../../shared/basics/decodeText';
import { LabError, messageOf } from '../../shared/basics/errors';
import { issuesInWords } from '../../shared/basics/issues';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { EntryMarks, RaftEvent } from '../../shared/safety/raftEvent';
import { traceLineSchema, type TraceLine } from '../../shared/safety/traceFormat';

export interface TraceSource {
  /** For messages: the file's name. */
  readonly name: string;
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

export type TraceEvent = RaftEvent | ClientEvent;

/** A trace's events, each with its line. @throws LabError `bad-file` with the line that is wrong */
export async function* readTrace({ name, bytes }: TraceSource): AsyncGenerator<TraceEvent> {
  let line = 0;
  for await (const text of linesOf({ name, bytes })) {
    line += 1;
    if (text.trim() !== '') yield eventOf(text, name, line);
  }
}

/**
 * Traces side by side: those of servers that write a file each. The event with the earliest time goes first; one without
 * a time follows at once on the one before it.
 *
 * @throws LabError `bad-file`
 */
export async function* readTraces(
  sources: readonly TraceSource[],
): AsyncGenerator<{ readonly name: string; readonly event: TraceEvent }> {
  const open = sources.map((source) => {
    return { name: source.name, events: readTrace(source), atMs: -Infinity, next: null as TraceEvent | null };
  });
  const advance = async (trace: (typeof open)[number]): Promise<void> => {
    const step = await trace.events.next();
    trace.next = step.done === true ? null : step.value;
    trace.atMs = trace.next?.atMs ?? trace.atMs;
  };
  for (const trace of open) await advance(trace);
  for (;;) {
    const waiting = open.filter(({ next }) => next !== null);
    const first = waiting.reduce<(typeof open)[number] | null>(
      (earliest, trace) => (earliest === null || trace.atMs < earliest.atMs ? trace : earliest),
      null,
    );
    if (first?.next == null) return;
    yield { name: first.name, event: first.next };
    await advance(first);
  }
}

async function* linesOf({ name, bytes }: TraceSource): AsyncGenerator<string> {
  let decoder: TextDecoder | null = null;
  let rest = '';
  let count = 0;
  for await (const piece of bytes) {
    decoder ??= decoderFor(piece);
    const lines = decoder.decode(piece, { stream: true }).split('\n');
    lines[0] = rest + (lines[0] ?? '');
    const tooLong = lines.findIndex(({ length }) => length > MAX_TRACE_LINE);
    if (tooLong !== -1) {
      const why = `it is longer than ${sizeInWords(MAX_TRACE_LINE)}. A trace has one event on each line`;
      throw wrongLine(name, count + tooLong + 1, why);
    }
    rest = lines.pop() ?? '';
    count += lines.length;
    yield* lines;
  }
  rest += decoder?.decode() ?? '';
  if (rest !== '') yield rest;
}

function eventOf(text: string, name: string, line: number): TraceEvent {
  let written: unknown;
  try {
    written = parseLimitedJson(text, 'it');
  } catch (error) {
    if (error instanceof LimitError) throw wrongLine(name, line, asClause(error.message));
    throw wrongLine(name, line, `this is no JSON: ${messageOf(error)}`);
  }
  const { success, data, error } = traceLineSchema.safeParse(written);
  if (!success) throw wrongLine(name, line, issuesInWords(error));
  return { ...asEvent(data), line };
}

export function wrongLine(name: string, line: number, why: string): LabError {
  return new LabError('bad-file', `${name}, line ${line}: ${why}.`);
}

function asEvent(told: TraceLine): TraceEvent {
  if (told.type === 'wrote') {
    const { entries, ...write } = told;
    return { ...write, ...marksOf(entries) };
  }
  if (told.type === 'started') {
    const { log, ...start } = told;
    return log === undefined
      ? start
      : { ...start, log: { afterIndex: log.afterIndex, ...marksOf(log.entries) } };
  }
  return told;
}

function marksOf(entries: Extract<TraceLine, { type: 'wrote' }>['entries']): EntryMarks {
  return {
    terms: entries.map(({ term }) => term),
    digests: entries.map(({ command }) => (command === null ? 0 : crc32(command))),
  };
}
