import { isPair } from './edn';
import { isRead, type Operation } from './operation';

/** The conventions of a history, which it does not declare. */
export interface Dialect {
  /** `field`: in `:key`. `tuple`: each value is `[key value]`, as in jepsen.independent. `none`: one register. */
  readonly keys: 'field' | 'tuple' | 'none';
  /** The values could also be those of one register that holds pairs. */
  readonly isAmbiguous: boolean;
  /** As in Porcupine's histories, a missing key reads as "". */
  readonly emptyIsMissing: boolean;
}

/** Infers the dialect from the first operations of a history. */
export function dialectOf(operations: readonly Operation[]): Dialect {
  const calls = operations.filter(({ type }) => type === 'invoke');
  const keys = keysOf(calls);
  return {
    keys: keys ?? 'tuple',
    // Writes alone are linearizable either way.
    isAmbiguous: keys === null && calls.some(isRead),
    emptyIsMissing: calls.some(isKeyValueFunction),
  };
}

export function isKeyValueFunction({ f }: Operation): boolean {
  return f === 'get' || f === 'put' || f === 'append';
}

function keysOf(calls: readonly Operation[]): Dialect['keys'] | null {
  if (calls.some(({ key }) => key !== undefined)) return 'field';
  // The read of a single register is invoked with nil, whatever the register holds.
  if (calls.some((call) => isRead(call) && isPair(call.value) && call.value[1] === null)) return 'tuple';
  if (!calls.every(fitsTuple)) return 'none';
  const swaps = calls.filter(({ f }) => f === 'cas');
  if (swaps.length === 0) return null;
  return swaps.every(({ value }) => isPair(value) && isPair(value[0])) ? 'none' : 'tuple';
}

function fitsTuple({ f, value }: Operation): boolean {
  return isPair(value) && value[0] !== null && (f !== 'cas' || isPair(value[1]));
}
