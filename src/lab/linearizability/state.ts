import type { Budget } from './budget';
import type { Operation, Value } from './operation';
import { usesNoMore, type Usage } from './unknownWrites';

/** The value after a part of the history that was not searched: every read fits. */
export const ANY = Symbol('any value');
/** Stands for all values that no operation will see. */
export const UNSEEN = Symbol('unseen value');
export type Held = Value | typeof ANY | typeof UNSEEN;

/** An operation in flight. Sets of them are bit masks. */
export interface Slot {
  readonly operation: Operation;
  readonly bit: bigint;
  /** Those in flight that must take effect first. */
  readonly after: bigint;
}

/** One way in which the history so far can have happened. */
export interface State {
  readonly value: Held;
  /** Operations in flight that have yet to take effect. */
  readonly must: bigint;
  /**
   * Writes in flight that can still take effect. One that is not in `must` may instead count as having happened just
   * before a `put`, where nobody saw it. So k concurrent writes need k states, not 2^k.
   */
  readonly may: bigint;
  readonly usage: Usage;
  /** The total of `usage`. */
  readonly cost: number;
}

/** States of which none dominates another. */
export class StateSet {
  readonly #byValue = new Map<Held, State[]>();
  readonly #budget: Budget;
  readonly #isGreedy: boolean;
  /** False once a state was dropped that might have led further. */
  isExact = true;

  /** @param isGreedy compare only how many unknown writes states have used, not which */
  constructor(budget: Budget, isGreedy: boolean) {
    this.#budget = budget;
    this.#isGreedy = isGreedy;
  }

  /** @returns false if the set already covers it */
  add(state: State): boolean {
    const others = this.#byValue.get(state.value) ?? [];
    this.#budget.left -= others.length >>> 2;
    if (others.some((other) => this.#dominates(other, state))) return false;
    const kept = others.filter((other) => !this.#dominates(state, other));
    kept.push(state);
    this.#byValue.set(state.value, kept);
    return true;
  }

  toArray(): State[] {
    const all: State[] = [];
    for (const states of this.#byValue.values()) for (const state of states) all.push(state);
    return all;
  }

  /** Can `a` be continued in every way that `b` can? They have the same value. */
  #dominates(a: State, b: State): boolean {
    if (a.cost > b.cost || (a.must & b.must) !== a.must || (a.may & b.may) !== b.may) return false;
    if (!this.#isGreedy) return usesNoMore(a.usage, b.usage);
    if (a.usage !== b.usage && a.cost > 0) this.isExact = false;
    return true;
  }
}

/** The `count` states that are most likely to go on: few unknown writes used, then little left to do. */
export function best(states: readonly State[], count: number): State[] {
  return states
    .map((state) => ({ state, left: state.must.toString(2).replaceAll('0', '').length }))
    .sort((a, b) => a.state.cost - b.state.cost || a.left - b.left)
    .slice(0, count)
    .map(({ state }) => state);
}
