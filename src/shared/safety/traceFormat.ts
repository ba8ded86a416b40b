import { z } from 'zod';
import { MAX_TRACE_KEY, MAX_TRACE_NAME, MAX_TRACE_NODES, MAX_TRACE_VALUE } from '../basics/limits';
import type { ClientEvent } from './clientEvent';
import type { EntryMarks, RaftEvent } from './raftEvent';

/** This file defines the line format of a trace, which any Raft implementation can write. See docs/traces.md. */

/** Extends a string schema to accept a number as its decimal text, unless the number is too large to be exact. */
function orNumber(text: z.ZodString): z.ZodType<string> {
  return z.preprocess(
    (given) =>
      typeof given === 'number' && Math.abs(given) <= Number.MAX_SAFE_INTEGER ? String(given) : given,
    text,
  );
}

const name = orNumber(z.string().min(1).max(MAX_TRACE_NAME));
const key = orNumber(z.string().max(MAX_TRACE_KEY));
const value = orNumber(z.string().max(MAX_TRACE_VALUE));
const command = z.nullable(orNumber(z.string()));
const count = z.int().min(0);
const positive = z.int().min(1);
const atMs = z.number().optional();

const entries = z.array(z.strictObject({ term: count, command })).max(100_000);

const ofNode = { node: name, atMs };
const ofClient = { client: name, atMs };

const raftLineSchema = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('started'),
    ...ofNode,
    log: z.strictObject({ afterIndex: count.default(0), entries }).optional(),
    members: z.array(name).min(1).max(MAX_TRACE_NODES).readonly().optional(),
  }),
  z.strictObject({ type: z.literal('crashed'), ...ofNode }),
  z.strictObject({ type: z.literal('voted'), ...ofNode, term: positive, candidate: name }),
  z.strictObject({ type: z.literal('becameLeader'), ...ofNode, term: positive }),
  z.strictObject({ type: z.literal('steppedDown'), ...ofNode }),
  z.strictObject({ type: z.literal('wrote'), ...ofNode, fromIndex: positive, entries }),
  z.strictObject({ type: z.literal('applied'), ...ofNode, index: count, term: count.optional() }),
  z.strictObject({ type: z.literal('installedSnapshot'), ...ofNode, index: positive }),
]);

const operationSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('get'), key }),
  z.strictObject({ type: z.literal('delete'), key }),
  z.strictObject({ type: z.literal('put'), key, value }),
  z.strictObject({ type: z.literal('append'), key, value }),
  z.strictObject({ type: z.literal('cas'), key, from: z.nullable(value), to: z.nullable(value) }),
]);

const clientLineSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('called'), ...ofClient, operation: operationSchema }),
  z.strictObject({ type: z.literal('answered'), ...ofClient, value: z.nullable(value).optional() }),
  z.strictObject({ type: z.enum(['refused', 'gaveUp']), ...ofClient }),
]);

export const traceLineSchema = z.discriminatedUnion('type', [raftLineSchema, clientLineSchema]);
export type TraceLine = z.infer<typeof traceLineSchema>;

/** Serializes events as trace lines (JSON Lines). Commands are written as digests, because only those are recorded. */
export function asTrace(events: readonly (RaftEvent | ClientEvent)[]): string {
  return events.map((event) => `${JSON.stringify(asLine(event))}\n`).join('');
}

function asLine(event: RaftEvent | ClientEvent): TraceLine {
  const told = { ...event };
  delete told.file;
  delete told.line;
  if (told.type === 'wrote') {
    const { terms, digests, ...write } = told;
    return { ...write, entries: asEntries({ terms, digests }) };
  }
  if (told.type === 'started') {
    const { log, ...start } = told;
    if (log === undefined) return start;
    return { ...start, log: { afterIndex: log.afterIndex, entries: asEntries(log) } };
  }
  return told;
}

function asEntries({ terms, digests }: EntryMarks): { term: number; command: string | null }[] {
  return Array.from(terms, (term, i) => {
    const digest = digests[i] ?? 0;
    return { term, command: digest === 0 ? null : `#${(digest >>> 0).toString(16).padStart(8, '0')}` };
  });
}
