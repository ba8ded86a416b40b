import { valueInWords } from '../../shared/safety/eventWords';
import type { ClientRecord } from './clientRecord';
import type { Excerpt } from './excerpt';
import { isSource, leadsTo, type Value } from './operation';

/** Number of characters shown of a long prefix that two values share. */
const SHARED_SHOWN = 16;

/**
 * Explains why the culprit, a `get` or `cas` in the proof, cannot have seen its value. The text has no final period.
 */
export function explanationOf(
  proof: Excerpt<ClientRecord>,
  culprit: ClientRecord,
  key: string,
  hasAppends: boolean,
): string {
  const earlier = overtakerOf(proof, culprit, hasAppends);
  const other = earlier ?? rivalOf(proof, culprit);
  if (other === undefined) return `${deedOf(culprit, key)}, which no order of these operations allows`;
  const words = contrasting(culprit.seen, valueOf(other));
  const effect = effectOf(other, words(valueOf(other)));
  const clause =
    earlier === undefined ? `while ${nameOf(other)} ${effect}` : `after ${nameOf(other)} had ${effect}`;
  return `${deedOf(culprit, key, words)} ${clause}, and no write in between explains it`;
}

/** Describes a `get` or `cas` for a violation message, such as: c2 read "1" from "x". */
export function deedOf(operation: ClientRecord, key: string, words = valueInWords): string {
  const { type, seen, written } = operation;
  return type === 'get'
    ? `${nameOf(operation)} read ${words(seen)} from ${valueInWords(key)}`
    : `${nameOf(operation)} changed ${valueInWords(key)} from ${words(seen)} to ${valueInWords(written)}`;
}

/**
 * Finds an operation showing that the culprit's value was stale: it follows every write of that value, precedes the
 * culprit, and leaves a different value.
 */
function overtakerOf(
  { operations, from }: Excerpt<ClientRecord>,
  culprit: ClientRecord,
  hasAppends: boolean,
): ClientRecord | undefined {
  const sources = operations.filter((write) => isSource(write, culprit, hasAppends));
  const lastSource = sources.reduce(
    (last, { type, answeredAt }) => (type === 'append' ? last : Math.max(last, answeredAt)),
    from - 1,
  );
  return operations
    .filter(({ calledAt, answeredAt }) => calledAt > lastSource && answeredAt < culprit.calledAt)
    .sort((a, b) => b.answeredAt - a.answeredAt)
    .find((operation) =>
      operation.type === 'append'
        ? !sources.includes(operation)
        : !leadsTo(valueOf(operation), culprit.seen, hasAppends),
    );
}

/** Finds a read that disagrees with the culprit, although both were called after all writes had completed. */
function rivalOf(
  { operations, from }: Excerpt<ClientRecord>,
  culprit: ClientRecord,
): ClientRecord | undefined {
  const lastWrite = operations.reduce(
    (last, { type, answeredAt }) => (type === 'get' ? last : Math.max(last, answeredAt)),
    from - 1,
  );
  if (culprit.calledAt < lastWrite) return undefined;
  return operations.find(
    ({ type, calledAt, seen }) => type === 'get' && calledAt > lastWrite && seen !== culprit.seen,
  );
}

function valueOf({ type, seen, written }: ClientRecord): Value {
  return type === 'get' ? seen : written;
}

function nameOf({ client }: ClientRecord): string {
  return /^\d/.test(client) ? `client ${client}` : client;
}

/** Returns a formatter for two values that elides their long common prefix, which appends produce. */
function contrasting(a: Value, b: Value): (value: Value) => string {
  if (a === null || b === null) return valueInWords;
  let shared = 0;
  while (shared < a.length && a[shared] === b[shared]) shared += 1;
  if (shared <= 2 * SHARED_SHOWN) return valueInWords;
  return (value) => valueInWords(`…${(value ?? '').slice(shared - SHARED_SHOWN)}`);
}

function effectOf({ type }: ClientRecord, value: string): string {
  switch (type) {
    case 'get':
      return `read ${value}`;
    case 'put':
      return `written ${value}`;
    case 'delete':
      return 'deleted it';
    case 'append':
      return `appended ${value}`;
    case 'cas':
      return `changed it to ${value}`;
  }
}
