import { isPair } from './edn';
import { isRead, type Operation } from './operation';

/** The conventions for keys and values in a Jepsen history, which must be inferred from its operations. */
export interface Dialect {
  /** Key location: the `:key` field, a `[key value]` tuple (jepsen.independent), or none (one register). */
  readonly keys: 'field' | 'tuple' | 'none';
  /** True if the `[key value]` tuples could also be pairs stored in a single register. */
  readonly isAmbiguous: boolean;
  /** True if a missing key reads as "", as in Porcupine's histories. */
  readonly emptyIsMissing: boolean;
}

/** Infers the dialect from the first operations of a history. */
export function dialectOf(operations: readonly Operation[]): Dialect {
  const calls = operations.filter(({ type }) => type === 'invoke');
  const keys = keysOf(calls);
  return {
    keys: keys ?? 'tuple',
    // The ambiguity matters only with reads: a history of writes alone is linearizable under either interpretation.
    isAmbiguous: keys === null && calls.some(isRead),
    emptyIsMissing: calls.some(isKeyValueFunction),
  };
}

export function isKeyValueFunction({ f }: Operation): boolean {
  return f === 'get' || f === 'put' || f === 'append';
}

function keysOf(calls: readonly Operation[]): Dialect['keys'] | null {
  if (calls.some(({ key }) => key !== undefined)) return 'field';
  // A read of a single register is invoked with nil, so a read invoked with `[key nil]` implies tuples.
  if (calls.some((call) => isRead(call) && isPair(call.value) && call.value[1] === null)) return 'tuple';
  if (!calls.every(fitsTuple)) return 'none';
  const swaps = calls.filter(({ f }) => f === 'cas');
  if (swaps.length === 0) return null;
  return swaps.every(({ value }) => isPair(value) && isPair(value[0])) ? 'none' : 'tuple';
}

function fitsTuple({ f, value }: Operation): boolean {
  return isPair(value) && value[0] !== null && (f !== 'cas' || isPair(value[1]));
}
