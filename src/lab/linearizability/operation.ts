import type { ClientOperation } from '../../shared/safety/clientEvent';

/** The value of a key; null if it has none. */
export type Value = string | null;

/** An operation of one client on one key. */
export interface Operation {
  readonly type: ClientOperation['type'];
  /** What a `get` read, or what a `cas` expected. */
  seen: Value;
  /** What a `put` or `cas` writes, or what an `append` adds. */
  readonly written: Value;
  /** `unknown`: it may take effect at any time after its call, or never. */
  outcome: 'pending' | 'answered' | 'refused' | 'unknown';
  /** Positions in the key's `Timeline`; Infinity until they are added, and for an answer that never comes. */
  calledAt: number;
  answeredAt: number;
  /** Operations that precede this one although their answers follow its call in the timeline, as timestamps tie. */
  after: readonly Operation[];
  /** Is it in the `after` of another? */
  isFollowed: boolean;
}

export const NONE: readonly never[] = [];

/** Does it depend on the key's value? */
export function observes({ type }: Operation): boolean {
  return type === 'get' || type === 'cas';
}

/** Does it replace the key's value, whatever that is? */
export function overwrites({ type }: Operation): boolean {
  return type === 'put' || type === 'delete';
}

/** False for refused operations and for reads without an answer. */
export function matters({ type, outcome }: Operation): boolean {
  return outcome === 'answered' || (outcome === 'unknown' && type !== 'get');
}

/** Can the key go from `value` to `seen` without being overwritten? */
export function leadsTo(value: Value, seen: Value, hasAppends: boolean): boolean {
  return value === seen || (hasAppends && seen !== null && seen.startsWith(value ?? ''));
}

/** Judging by values and call order alone, can `observer` have seen the effect of `write`? */
export function isSource(write: Operation, observer: Operation, hasAppends: boolean): boolean {
  if (write.type === 'get' || write === observer || write.calledAt > observer.answeredAt) return false;
  if (write.type === 'append') return observer.seen?.includes(write.written ?? '') ?? false;
  return leadsTo(write.written, observer.seen, hasAppends);
}
