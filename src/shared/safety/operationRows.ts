import type { ClientEvent, ClientEventOf } from './clientEvent';
import { operationInWords, originInWords, valueInWords } from './eventWords';
import type { TraceEvent } from './traceView';

const MAX_ROWS = 12;

/** An operation of a linearizability violation, as a bar from its call to its answer. */
export interface OperationRow {
  readonly client: string;
  /** With its outcome: `get x → "1"`. */
  readonly words: string;
  /** File and lines; empty if it stands for the history before, or comes from a running cluster. */
  readonly origin: string;
  /** Columns from 0, both part of the bar. They give the order of events, not their times. */
  readonly from: number;
  readonly to: number;
  /** Without an answer it may take effect at any later time, so its bar runs to the last column. */
  readonly isOpen: boolean;
  /** The `get` or `cas` that was answered last: no order explains its answer. */
  readonly isOffending: boolean;
}

export interface OperationRows {
  /** In the order of their calls. */
  readonly rows: readonly OperationRow[];
  readonly columns: number;
  /** How many earlier operations have no row. */
  readonly omitted: number;
}

interface Operation {
  readonly call: ClientEventOf<'called'>;
  readonly calledAt: number;
  end: Exclude<ClientEvent, { type: 'called' }> | null;
  /** Null without an answer or a refusal. */
  endedAt: number | null;
}

/** Lays out the evidence of a linearizability violation: its last operations, always with the offending one. */
export function operationRowsOf(events: readonly TraceEvent[]): OperationRows {
  const all = operationsOf(events);
  const [offending] = all
    .filter(({ call, end }) => end?.type === 'answered' && ['get', 'cas'].includes(call.operation.type))
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0));
  const others = new Set(all.filter((operation) => operation !== offending).slice(1 - MAX_ROWS));
  const shown = all.filter((operation) => operation === offending || others.has(operation));
  const places = shown
    .flatMap(({ calledAt, endedAt }) => (endedAt === null ? [calledAt] : [calledAt, endedAt]))
    .sort((a, b) => a - b);
  const columns = places.length + (shown.some(({ endedAt }) => endedAt === null) ? 1 : 0);
  const rows = shown.map((operation) => {
    const { call, calledAt, end, endedAt } = operation;
    return {
      client: call.client,
      words: operationInWords(call.operation) + outcomeOf(end),
      origin: originInWords(call, end),
      from: places.indexOf(calledAt),
      to: endedAt === null ? columns - 1 : places.indexOf(endedAt),
      isOpen: endedAt === null,
      isOffending: operation === offending,
    };
  });
  return { rows, columns, omitted: all.length - shown.length };
}

function operationsOf(events: readonly TraceEvent[]): readonly Operation[] {
  const operations: Operation[] = [];
  const open = new Map<string, Operation>();
  for (const [at, event] of events.entries()) {
    if ('node' in event) continue;
    if (event.type === 'called') {
      const operation = { call: event, calledAt: at, end: null, endedAt: null };
      operations.push(operation);
      open.set(event.client, operation);
      continue;
    }
    const operation = open.get(event.client);
    if (operation === undefined) continue;
    open.delete(event.client);
    operation.end = event;
    operation.endedAt = event.type === 'gaveUp' ? null : at;
  }
  return operations;
}

function outcomeOf(end: Operation['end']): string {
  if (end === null || end.type === 'gaveUp') return ', no response yet';
  if (end.type === 'refused') return ', refused';
  return end.value === undefined ? '' : ` → ${valueInWords(end.value)}`;
}
