import type { ClientOperation } from '../../shared/safety/clientEvent';

/** The value of a key; null if it has none. */
export type Value = string | null;

export interface Operation {
  readonly type: ClientOperation['type'];
  /** The value that a `get` read or a `cas` expected. */
  seen: Value;
  /** The value that a `put` or `cas` writes, or the text that an `append` adds. */
  readonly written: Value;
  /** The operation's result. If `unknown`, it may take effect at any time after its call, or never. */
  outcome: 'pending' | 'answered' | 'refused' | 'unknown';
  /** Positions of call and answer in the key's `Timeline`. Each is Infinity until added, or if there is no answer. */
  calledAt: number;
  answeredAt: number;
  /**
   * Operations that must precede this one although, because timestamps tie, the timeline has their answers after its
   * call.
   */
  after: readonly Operation[];
  /** Whether another operation lists this one in its `after`. */
  isFollowed: boolean;
}

export const NONE: readonly never[] = [];

/** Whether the operation's result depends on the key's value. */
export function observes({ type }: Operation): boolean {
  return type === 'get' || type === 'cas';
}

export function overwrites({ type }: Operation): boolean {
  return type === 'put' || type === 'delete';
}

/** Whether the operation affects linearizability. False if it is refused, pending, or a read without an answer. */
export function matters({ type, outcome }: Operation): boolean {
  return outcome === 'answered' || (outcome === 'unknown' && type !== 'get');
}

/** Whether the key can go from `value` to `seen` without being overwritten: they are equal, or differ by appends. */
export function leadsTo(value: Value, seen: Value, hasAppends: boolean): boolean {
  return value === seen || (hasAppends && seen !== null && seen.startsWith(value ?? ''));
}

/** Whether `observer` could have seen the effect of `write`, judging only by values and call order. */
export function isSource(write: Operation, observer: Operation, hasAppends: boolean): boolean {
  if (write.type === 'get' || write === observer || write.calledAt > observer.answeredAt) return false;
  if (write.type === 'append') return observer.seen?.includes(write.written ?? '') ?? false;
  return leadsTo(write.written, observer.seen, hasAppends);
}
