import type { Lookahead } from './lookahead';
import { observes, overwrites, type Operation } from './operation';
import { ANY, UNSEEN, type Held, type Slot, type State } from './state';
import { usedOf, withOneMore, type WriteKind } from './unknownWrites';

/**
 * Generates the search's successor states: the operations that can take effect just before the response of `target`.
 *
 * As in Lowe's just-in-time linearization, no operation takes effect sooner than it must. A move is pruned only if
 * another allows all the same continuations, so the search stays exact.
 */
export class Moves {
  readonly #slots: readonly Slot[];
  readonly #target: Slot;
  readonly #lookahead: Lookahead;
  /** Bit mask of the writes that can take effect unobserved just before a `put` or `delete`. */
  readonly #hideable: bigint = 0n;
  readonly #appends: bigint = 0n;
  /** The operations in flight that must wait for another to take effect first (`Slot.after`). */
  readonly #blocked: Slot[] = [];
  readonly #twins = new Map<Operation, bigint>();

  /** @param slots the operations in flight, ordered by response time */
  constructor(slots: readonly Slot[], target: Slot, lookahead: Lookahead) {
    this.#slots = slots;
    this.#target = target;
    this.#lookahead = lookahead;
    for (const slot of slots) {
      const { operation, bit, after } = slot;
      if (operation.type === 'append') this.#appends |= bit;
      if ((operation.type === 'append' || overwrites(operation)) && !operation.isFollowed)
        this.#hideable |= bit;
      if (after !== 0n) this.#blocked.push(slot);
    }
  }

  /** Returns the states reached by applying one operation in flight, ordered by that operation's response time. */
  from(state: State): State[] {
    const next: State[] = [];
    const ready = (state.must | state.may) & ~this.#blockedIn(state.must);
    for (const slot of this.#slots) {
      const { operation, bit } = slot;
      if ((ready & bit) === 0n) continue;
      const value = valueAfter(operation, state.value);
      if (value === undefined) continue;
      const isDue = (state.must & bit) !== 0n;
      const isTarget = slot === this.#target;
      // An unobserved write can be deferred: it is later hidden by an overwrite, or takes effect at its own response.
      const isNeeded = isDue && (isTarget || operation.isFollowed || observes(operation));
      if (!isNeeded && !this.#isWorthWriting(value, state, bit, isTarget)) continue;
      const twins = isDue && !overwrites(operation) ? state.must : state.may;
      if ((twins & this.#twinsOf(operation)) === 0n) next.push(this.#after(state, operation, bit, value));
    }
    return next;
  }

  /** Returns the states reached by applying one write of unknown outcome. */
  withUnknownWrite(state: State): State[] {
    const next: State[] = [];
    const use = (kind: WriteKind): void => {
      const { example } = kind;
      const value = valueAfter(example, state.value);
      if (value === undefined || usedOf(state.usage, kind) >= kind.called) return;
      // Skip writes that leave the value unchanged, except overwrites, which still hide the writes in flight.
      if (value === state.value && !overwrites(example)) return;
      if (!this.#isWorthWriting(value, state, 0n, false) || (state.may & this.#twinsOf(example)) !== 0n)
        return;
      const charged = { ...state, usage: withOneMore(state.usage, kind), cost: state.cost + 1 };
      next.push(this.#after(charged, example, 0n, value));
    };
    this.#lookahead.usefulKinds.forEach(use);
    this.#lookahead.usefulAppends(state.value).forEach(use);
    return next;
  }

  /** Replaces a value that no operation will observe with `UNSEEN`, so that states differing only in it merge. */
  simplified(state: State): State {
    const { value, must, may } = state;
    // The wildcard `ANY` may already include the appends that are ready, so they become optional.
    if (value === ANY)
      return { ...state, must: must & ~(this.#appends & this.#hideable & ~this.#blockedIn(must)) };
    if (value === UNSEEN || this.#lookahead.isWantedLater(value)) return state;
    return this.#lookahead.isWantedNow(value, must | may) ? state : { ...state, value: UNSEEN };
  }

  #isWorthWriting(value: Held, { must, may }: State, bit: bigint, isLast: boolean): boolean {
    if (typeof value === 'symbol') return false;
    if (this.#lookahead.isWantedNow(value, (must | may) & ~bit)) return true;
    return (isLast || (may & this.#appends & ~bit) !== 0n) && this.#lookahead.isWantedLater(value);
  }

  /**
   * Returns the mask of in-flight writes with the same effect and an earlier response. Using those first is never
   * worse.
   */
  #twinsOf(operation: Operation): bigint {
    let twins = this.#twins.get(operation);
    if (twins !== undefined) return twins;
    twins = 0n;
    const { type, seen, written, isFollowed } = operation;
    for (const { operation: other, bit, after } of this.#slots) {
      if (other === operation || isFollowed) break;
      const isSame = other.type === type && other.written === written && other.seen === seen;
      if (isSame && after === 0n && !other.isFollowed) twins |= bit;
    }
    this.#twins.set(operation, twins);
    return twins;
  }

  #after(before: State, operation: Operation, bit: bigint, value: Held): State {
    let { must, may } = before;
    if (overwrites(operation)) {
      ({ must, may } = this.#withHiddenReads(before, bit));
      must &= ~(this.#hideable & ~this.#blockedIn(must));
    }
    must = this.#withReads(value, must & ~bit);
    return this.simplified({ value, must, may: may & ~bit, usage: before.usage, cost: before.cost });
  }

  /** Just before an overwrite, applies each write whose readers are all ready, together with those readers. */
  #withHiddenReads({ must, may }: State, overwriter: bigint): Pick<State, 'must' | 'may'> {
    for (let isChanged = true; isChanged;) {
      isChanged = false;
      for (const { operation, bit, after } of this.#slots) {
        if (!overwrites(operation) || operation.outcome !== 'answered' || bit === overwriter) continue;
        if ((may & bit) === 0n || (must & after) !== 0n || this.#lookahead.isWantedLater(operation.written))
          continue;
        const rest = this.#withReads(operation.written, must & ~bit);
        if (this.#lookahead.isWantedNow(operation.written, rest | may)) continue;
        must = rest;
        may &= ~bit;
        isChanged = this.#blocked.length > 0;
      }
    }
    return { must, may };
  }

  /** Removes from `must` every ready read of `value`. Reads change nothing, so they apply as early as possible. */
  #withReads(value: Held, must: bigint): bigint {
    if (typeof value === 'symbol') return must;
    const { reads } = this.#lookahead.interestIn(value);
    for (;;) {
      const ready = must & reads & ~this.#blockedIn(must);
      if (ready === 0n) return must;
      must &= ~ready;
    }
  }

  #blockedIn(must: bigint): bigint {
    let blocked = 0n;
    for (const { bit, after } of this.#blocked) if ((must & after) !== 0n) blocked |= bit;
    return blocked;
  }
}

/** Returns the key's value after the operation, or undefined if the operation is inconsistent with `value`. */
function valueAfter({ type, seen, written }: Operation, value: Held): Held | undefined {
  switch (type) {
    case 'put':
    case 'delete':
      return written;
    case 'append':
      return typeof value === 'symbol' ? value : (value ?? '') + (written ?? '');
    case 'get':
      return value === ANY || value === seen ? seen : undefined;
    case 'cas':
      return value === ANY || value === seen ? written : undefined;
  }
}
