import type { TraceSource } from '../../../src/tools/check/traceReader';
import { parserOf, formatOf } from '../../../src/tools/check/formats';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { eventInWords } from '../../../src/shared/safety/eventWords';
import type { TraceEvent } from '../../../src/shared/safety/traceView';

export function source(text: string, name = 'trace.jsonl'): TraceSource {
  return { name, bytes: [Buffer.from(text)] };
}

export function jsonl(...events: readonly object[]): string {
  return events.map((event) => `${JSON.stringify(event)}\n`).join('');
}

export interface Parsed {
  readonly events: TraceEvent[];
  readonly warnings: string[];
  /** "CutLine 3: …" */
  readonly failure: string | null;
}

/** Parses a text without checking it, in chunks of this length. */
export function parsed(text: string, chunkLength = text.length): Parsed {
  const events: TraceEvent[] = [];
  const warnings: string[] = [];
  const parser = parserOf(formatOf(text), {
    file: 'file',
    event: (event) => events.push(event),
    warn: (warning) => warnings.push(warning),
  });
  try {
    for (let at = 0; at < text.length; at += chunkLength) parser.push(text.slice(at, at + chunkLength));
    parser.end();
    return { events, warnings, failure: null };
  } catch (error) {
    if (!(error instanceof Error && 'line' in error)) throw error;
    return { events, warnings, failure: `${error.constructor.name} ${String(error.line)}: ${error.message}` };
  }
}

/** The events of a valid text, each as "LINE: WORDS". */
export function told(text: string): string[] {
  const { events, failure } = parsed(text);
  if (failure !== null) throw new Error(failure);
  return events.map((event) => `${event.line ?? 0}: ${eventInWords(event)}`);
}

export function put(client: string, value: string, from?: number, to?: number): ClientEvent[] {
  return [
    { type: 'called', client, operation: { type: 'put', key: 'x', value }, ...at(from) },
    { type: 'answered', client, ...at(to) },
  ];
}

export function get(client: string, value: string | null, from?: number, to?: number): ClientEvent[] {
  return [
    { type: 'called', client, operation: { type: 'get', key: 'x' }, ...at(from) },
    { type: 'answered', client, value, ...at(to) },
  ];
}

function at(atMs: number | undefined): { atMs?: number } {
  return atMs === undefined ? {} : { atMs };
}
