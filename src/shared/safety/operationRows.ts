import type { ClientEvent, ClientEventOf } from './clientEvent';
import { operationInWords, originInWords, valueInWords } from './eventWords';
import type { TraceEvent } from './traceView';

const MAX_ROWS = 12;

/** One operation in a linearizability violation, drawn as a bar from its call to its response. */
export interface OperationRow {
  readonly client: string;
  /** The operation and its outcome as text, such as `get x → "1"`. */
  readonly words: string;
  /** The operation's file and lines. Empty if it summarizes earlier history or comes from a running cluster. */
  readonly origin: string;
  /** The bar's first column, 0-based and inclusive like `to`. Columns show the order of events, not their times. */
  readonly from: number;
  readonly to: number;
  /** True if the operation has no response. It may take effect at any later time, so its bar has no end. */
  readonly isOpen: boolean;
  /** True for the last answered `get` or `cas`, whose result no linearization explains. */
  readonly isOffending: boolean;
}

export interface OperationRows {
  /** The operations in call order. */
  readonly rows: readonly OperationRow[];
  readonly columns: number;
  readonly omitted: number;
}

interface Operation {
  readonly call: ClientEventOf<'called'>;
  readonly calledAt: number;
  end: Exclude<ClientEvent, { type: 'called' }> | null;
  /** Index of the event that answered or refused the operation, or null if there is none. */
  endedAt: number | null;
}

/** Lays out a linearizability violation as rows: the most recent operations, always including the offending one. */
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
