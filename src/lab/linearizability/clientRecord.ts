import type { ClientEvent, ClientEventOf, ClientOperation } from '../../shared/safety/clientEvent';
import type { EventOrigin } from '../../shared/safety/raftEvent';
import { NONE, type Operation, type Value } from './operation';

export interface ClientRecord extends Operation {
  readonly client: string;
  /** Position of the call event in the order in which events were received. */
  readonly callOrder: number;
  endOrder: number;
  readonly callMs: number | undefined;
  endMs: number | undefined;
  readonly callFile: string | undefined;
  endFile: string | undefined;
  readonly callLine: number | undefined;
  endLine: number | undefined;
}

export function recordOf(
  { client, operation, atMs, file, line }: ClientEventOf<'called'>,
  order: number,
): ClientRecord {
  return {
    type: operation.type,
    seen: operation.type === 'cas' ? operation.from : null,
    written: writtenBy(operation),
    outcome: 'pending',
    calledAt: Infinity,
    answeredAt: Infinity,
    after: NONE,
    isFollowed: false,
    client,
    callOrder: order,
    endOrder: order,
    callMs: atMs,
    endMs: undefined,
    callFile: file,
    endFile: undefined,
    callLine: line,
    endLine: undefined,
  };
}

export function writtenBy(operation: ClientOperation): Value {
  if (operation.type === 'cas') return operation.to;
  return 'value' in operation ? operation.value : null;
}

export function endRecord(
  record: ClientRecord,
  event: Exclude<ClientEvent, { type: 'called' }>,
  order: number,
): void {
  record.outcome = event.type === 'gaveUp' ? 'unknown' : event.type;
  if (event.type === 'answered' && record.type === 'get') record.seen = event.value ?? null;
  record.endOrder = order;
  record.endMs = event.atMs;
  record.endFile = event.file;
  record.endLine = event.line;
}

export function callEventOf(record: ClientRecord, key: string): ClientEvent {
  const origin = originOf(record.callMs, record.callFile, record.callLine);
  return { type: 'called', client: record.client, operation: clientOperationOf(record, key), ...origin };
}

export function endEventOf({
  type,
  client,
  outcome,
  seen,
  endMs,
  endFile,
  endLine,
}: ClientRecord): ClientEvent {
  const origin = originOf(endMs, endFile, endLine);
  if (outcome === 'refused') return { type: 'refused', client, ...origin };
  return { type: 'answered', client, ...(type === 'get' ? { value: seen } : {}), ...origin };
}

function clientOperationOf({ type, seen, written }: Operation, key: string): ClientOperation {
  switch (type) {
    case 'get':
    case 'delete':
      return { type, key };
    case 'put':
    case 'append':
      return { type, key, value: written ?? '' };
    case 'cas':
      return { type, key, from: seen, to: written };
  }
}

function originOf(atMs?: number, file?: string, line?: number): EventOrigin {
  return {
    ...(atMs === undefined ? {} : { atMs }),
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
  };
}
