import type { Budget } from './budget';
import type { Operation, Value } from './operation';
import { usesNoMore, type Usage } from './unknownWrites';

/** Wildcard for a key's value after a skipped part of the history. It matches every read. */
export const ANY = Symbol('any value');
/** Placeholder for any value that no operation will observe. */
export const UNSEEN = Symbol('unseen value');
export type Held = Value | typeof ANY | typeof UNSEEN;

/** An operation in flight, with the bit that represents it in bit masks. */
export interface Slot {
  readonly operation: Operation;
  readonly bit: bigint;
  /** Bit mask of the operations in flight that must take effect before this one. */
  readonly after: bigint;
}

/** A search state: the result of one possible linearization of the history so far. */
export interface State {
  readonly value: Held;
  /** Bit mask of the operations in flight that have yet to take effect. */
  readonly must: bigint;
  /**
   * Bit mask of the writes in flight that can still take effect. A write that is not also in `must` may instead count
   * as having happened, unobserved, just before an overwrite. This lets k concurrent writes use k states instead of
   * 2^k.
   */
  readonly may: bigint;
  readonly usage: Usage;
  /** Total number of writes of unknown outcome that this state has used. */
  readonly cost: number;
}

/** A set of search states that drops any state dominated by another. */
export class StateSet {
  readonly #byValue = new Map<Held, State[]>();
  readonly #budget: Budget;
  readonly #isGreedy: boolean;
  /** False once the set has dropped a state that might have led to a valid order. */
  isExact = true;

  /** @param isGreedy whether to compare only how many unknown-outcome writes states have used, not which */
  constructor(budget: Budget, isGreedy: boolean) {
    this.#budget = budget;
    this.#isGreedy = isGreedy;
  }

  /** Adds a state. @returns false if an existing state dominates it */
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

  /** Whether state `a` allows every continuation of `b`, approximately if greedy. Both must have the same value. */
  #dominates(a: State, b: State): boolean {
    if (a.cost > b.cost || (a.must & b.must) !== a.must || (a.may & b.may) !== b.may) return false;
    if (!this.#isGreedy) return usesNoMore(a.usage, b.usage);
    if (a.usage !== b.usage && a.cost > 0) this.isExact = false;
    return true;
  }
}

/**
 * Returns the `count` most promising states: fewest unknown-outcome writes used, then fewest operations outstanding.
 */
export function best(states: readonly State[], count: number): State[] {
  return states
    .map((state) => ({ state, left: state.must.toString(2).replaceAll('0', '').length }))
    .sort((a, b) => a.state.cost - b.state.cost || a.left - b.left)
    .slice(0, count)
    .map(({ state }) => state);
}
