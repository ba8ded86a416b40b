import { isRecord } from '../../shared/basics/isRecord';
import { MAX_TRACE_KEY, MAX_TRACE_NAME, MAX_TRACE_VALUE } from '../../shared/basics/limits';
import type { ClientEvent, ClientOperation } from '../../shared/safety/clientEvent';

/**
 * Fast path for parsing client events, which make up most of a long trace. Accepts only what `traceLineSchema` accepts,
 * with the same result. Returns null otherwise, and the caller falls back to the schema.
 */
export function quickClientEvent(written: unknown, file: string, line: number): ClientEvent | null {
  if (!isRecord(written)) return null;
  const { type, atMs } = written;
  const client = textOf(written['client'], MAX_TRACE_NAME);
  if (client === null || client === '') return null;
  const isTimed = typeof atMs === 'number' && Number.isFinite(atMs);
  const otherFields = Object.keys(written).length - (isTimed ? 3 : 2);
  if (otherFields === 0 && (type === 'answered' || type === 'refused' || type === 'gaveUp'))
    return isTimed ? { type, client, file, line, atMs } : { type, client, file, line };
  if (otherFields !== 1) return null;
  if (type === 'called') {
    const operation = operationOf(written['operation']);
    if (operation === null) return null;
    return isTimed ? { type, client, operation, file, line, atMs } : { type, client, operation, file, line };
  }
  const value = textOf(written['value'], MAX_TRACE_VALUE);
  if (type !== 'answered' || (value === null && written['value'] !== null)) return null;
  return isTimed ? { type, client, value, file, line, atMs } : { type, client, value, file, line };
}

function operationOf(written: unknown): ClientOperation | null {
  if (!isRecord(written)) return null;
  const { type } = written;
  const key = textOf(written['key'], MAX_TRACE_KEY);
  if (key === null) return null;
  const fields = Object.keys(written).length;
  if (fields === 2 && (type === 'get' || type === 'delete')) return { type, key };
  if (fields === 3 && (type === 'put' || type === 'append')) {
    const value = textOf(written['value'], MAX_TRACE_VALUE);
    return value === null ? null : { type, key, value };
  }
  if (fields !== 4 || type !== 'cas') return null;
  const from = textOf(written['from'], MAX_TRACE_VALUE);
  const to = textOf(written['to'], MAX_TRACE_VALUE);
  if ((from === null && written['from'] !== null) || (to === null && written['to'] !== null)) return null;
  return { type, key, from, to };
}

function textOf(written: unknown, maxLength: number): string | null {
  if (typeof written === 'string') return written.length <= maxLength ? written : null;
  return Number.isSafeInteger(written) ? String(written) : null;
}
