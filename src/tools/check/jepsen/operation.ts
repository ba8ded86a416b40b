import { inRoom } from '../../../shared/basics/characters';
import { oneOf } from '../../../shared/basics/issues';
import { BadLine, WrongModel } from '../traceParser';
import { keywordOf, printEdn } from './edn';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const FUNCTIONS = ['read', 'write', 'cas', 'get', 'put', 'append', 'delete'] as const;

/** The fields of a record in a history, as EDN values. A field that is absent is undefined; nil is null. */
export interface OperationFields {
  process?: unknown;
  type?: unknown;
  f?: unknown;
  key?: unknown;
  value?: unknown;
}

/** The invocation or completion of a client's operation. */
export interface Operation {
  readonly line: number;
  readonly process: unknown;
  readonly type: (typeof TYPES)[number];
  readonly f: (typeof FUNCTIONS)[number];
  readonly key: unknown;
  readonly value: unknown;
}

/**
 * Validates a history record as a client operation. Returns null for the nemesis, which is not a client.
 *
 * @throws BadLine if the process, type or function is missing or unsupported
 */
export function operationOf(
  { process, type, f, key, value }: OperationFields,
  line: number,
): Operation | null {
  if (process === undefined || process === null) throw new BadLine(line, 'the operation has no :process');
  if (keywordOf(process) === 'nemesis') return null;
  return {
    line,
    process,
    type: oneAmong(TYPES, type, 'type', line),
    f: oneAmong(FUNCTIONS, f, 'function', line),
    key: key ?? undefined,
    value,
  };
}

function oneAmong<Name extends string>(
  names: readonly Name[],
  given: unknown,
  what: 'type' | 'function',
  line: number,
): Name {
  const keyword = keywordOf(given);
  const name = names.find((each) => each === keyword);
  if (name !== undefined) return name;
  if (given === undefined) throw new BadLine(line, `the operation has no ${what}`);
  const supported = oneOf(names.map((each) => `:${each}`));
  const reason = `the ${what} ${quoted(given, line)} is not supported; it must be ${supported}`;
  throw what === 'function' ? new WrongModel(line, reason) : new BadLine(line, reason);
}

/** Formats a value as EDN for an error message, truncated to 40 characters. */
export function quoted(value: unknown, line: number): string {
  return inRoom(printEdn(value, line), 40);
}

export function isRead({ f }: Operation): boolean {
  return f === 'read' || f === 'get';
}
