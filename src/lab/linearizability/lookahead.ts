import { leadsTo, matters, observes, type Operation, type Value } from './operation';
import { ANY, UNSEEN, type Held, type Slot, type State } from './state';
import type { Timeline } from './timeline';
import type { UnknownWrites, WriteKind } from './unknownWrites';

/** Maximum number of operations, excluding appends, that the lookahead examines. */
const MAX_AHEAD = 2000;

/**
 * The operations other than appends that are called after a position, up to the horizon: the first response after which
 * no operation can observe the writes now in flight.
 */
export interface Ahead {
  readonly operations: readonly Operation[];
  /** All calls before this position, except appends, were examined. */
  readonly end: number;
  /** Whether the horizon was reached, is beyond the timeline so far (`pending`), or is past `MAX_AHEAD` (`tooFar`). */
  readonly horizon: 'reached' | 'pending' | 'tooFar';
}

export function aheadOf(timeline: Timeline, position: number, slots: readonly Slot[]): Ahead {
  let lastWrite = position;
  for (const { operation } of slots) {
    if (operation.type !== 'get' && operation.outcome === 'answered')
      lastWrite = Math.max(lastWrite, operation.answeredAt);
  }
  const { nonAppends, resolvedTo } = timeline;
  const operations: Operation[] = [];
  const first = timeline.nonAppendAfter(position);
  let horizon = Infinity;
  for (let index = first; ; index += 1) {
    const operation = nonAppends[index];
    const end = Math.min(operation?.calledAt ?? Infinity, resolvedTo);
    if (end > horizon) return { operations, end: horizon + 1, horizon: 'reached' };
    if (operation === undefined || end === resolvedTo)
      return { operations, end, horizon: timeline.isFinal ? 'reached' : 'pending' };
    if (index - first === MAX_AHEAD) return { operations, end, horizon: 'tooFar' };
    if (!matters(operation)) continue;
    operations.push(operation);
    // An operation called after the last response to a write now in flight either overwrites or reads the value those
    // writes left, so the lookahead can stop at its response. Writes of unknown outcome do not count.
    if (operation.calledAt > lastWrite) horizon = Math.min(horizon, operation.answeredAt);
  }
}

export interface Interest {
  /** Bit mask of the reads in flight that returned exactly this value. */
  reads: bigint;
  /** Bit mask of other observers in flight: a `cas`, or an operation that sees the value after further writes. */
  others: bigint;
  /** Whether an operation that has not been called yet could observe the value. */
  isAhead: boolean;
}

/** An observed value that only the current value or a write in flight can explain. */
interface Demand {
  readonly value: Value;
  /** Slot bit of the observing operation, or 0 if it has not been called yet. */
  readonly observer: bigint;
  readonly writers: bigint;
}

const NO_INTEREST: Readonly<Interest> = { reads: 0n, others: 0n, isAhead: false };

/** Prunes the search using upcoming reads: determines which values are worth writing and which states are dead ends. */
export class Lookahead {
  readonly #hasAppends: boolean;
  readonly #isComplete: boolean;
  readonly #unknown: UnknownWrites;
  readonly #wanted = new Map<Value, Interest>();
  readonly #wantedPrefixes = new Map<Value, Interest>();
  readonly #demands: Demand[] = [];
  /** The `put`, `delete` and `cas` operations of unknown outcome whose result some operation could observe. */
  readonly usefulKinds = new Set<WriteKind>();

  /** @param isComplete whether to assume that no operation after `ahead` observes the writes in flight */
  constructor(
    slots: readonly Slot[],
    ahead: Ahead,
    unknown: UnknownWrites,
    { hasAppends, isComplete }: { readonly hasAppends: boolean; readonly isComplete: boolean },
  ) {
    this.#hasAppends = hasAppends;
    this.#isComplete = isComplete;
    this.#unknown = unknown;
    const firstWrites = new Map<Value, number>();
    for (const { type, written, calledAt } of ahead.operations)
      if (type !== 'get' && !firstWrites.has(written)) firstWrites.set(written, calledAt);
    const observe = (operation: Operation, bit: bigint): void => {
      if (!observes(operation)) return;
      const { type, seen, answeredAt } = operation;
      this.#want(seen, type === 'get' ? bit : 0n, type === 'get' ? 0n : bit, bit === 0n);
      if (answeredAt < ahead.end && !this.#isWrittenLater(seen, answeredAt, firstWrites))
        this.#demands.push({ value: seen, observer: bit, writers: this.#writersOf(seen, slots) });
    };
    for (const { operation, bit } of slots) observe(operation, bit);
    for (const operation of ahead.operations) observe(operation, 0n);
  }

  /** Relative cost of processing one state, used to charge the search budget. */
  get size(): number {
    return this.#demands.length + this.usefulKinds.size;
  }

  get hasUnknownWrites(): boolean {
    return this.usefulKinds.size > 0 || (this.#hasAppends && this.#unknown.size > 0);
  }

  interestIn(value: Value): Readonly<Interest> {
    const exact = this.#wanted.get(value) ?? NO_INTEREST;
    if (!this.#hasAppends) return exact;
    let interest = this.#wantedPrefixes.get(value);
    if (interest === undefined) {
      interest = { ...exact };
      for (const [seen, { reads, others, isAhead }] of this.#wanted) {
        if (seen === value || !leadsTo(value, seen, true)) continue;
        interest.others |= reads | others;
        interest.isAhead ||= isAhead;
      }
      this.#wantedPrefixes.set(value, interest);
    }
    return interest;
  }

  isWantedLater(value: Value): boolean {
    return !this.#isComplete || this.interestIn(value).isAhead;
  }

  /** Whether an operation in flight could observe `value`. @param remaining bit mask of those yet to take effect */
  isWantedNow(value: Value, remaining: bigint): boolean {
    const { reads, others } = this.interestIn(value);
    return (reads & remaining) !== 0n || (others & remaining) !== 0n;
  }

  /** Returns false if an upcoming read can no longer be explained from this state. True does not guarantee an order. */
  isViable({ value, must, may }: State): boolean {
    if (value === ANY) return true;
    return this.#demands.every(
      (demand) =>
        (may & demand.writers) !== 0n ||
        (demand.observer !== 0n && (must & demand.observer) === 0n) ||
        (value !== UNSEEN && leadsTo(value, demand.value, this.#hasAppends)),
    );
  }

  /** Returns the appends of unknown outcome that extend `value` towards an observed value. */
  usefulAppends(value: Held): ReadonlySet<WriteKind> {
    const kinds = new Set<WriteKind>();
    if (!this.#hasAppends || this.#unknown.size === 0 || typeof value === 'symbol') return kinds;
    for (const seen of this.#wanted.keys()) {
      if (seen === null || !leadsTo(value, seen, true)) continue;
      for (const kind of this.#unknown.appendsAt(seen, value?.length ?? 0)) kinds.add(kind);
    }
    return kinds;
  }

  #want(value: Value, reads: bigint, others: bigint, isAhead: boolean): void {
    const open = [{ value, reads, others }];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const interest = this.#wanted.get(next.value) ?? { ...NO_INTEREST };
      const isKnown = (interest.others | next.others) === interest.others && (interest.isAhead || !isAhead);
      if (isKnown && next.reads === 0n) continue;
      interest.reads |= next.reads;
      interest.others |= next.others;
      interest.isAhead ||= isAhead;
      this.#wanted.set(next.value, interest);
      for (const kind of this.#unknown.leadingTo(next.value, this.#hasAppends)) {
        this.usefulKinds.add(kind);
        if (kind.example.type === 'cas')
          open.push({ value: kind.example.seen, reads: 0n, others: reads | others });
      }
    }
  }

  #isWrittenLater(seen: Value, before: number, firstWrites: ReadonlyMap<Value, number>): boolean {
    if (this.#unknown.leadingTo(seen, this.#hasAppends).length > 0) return true;
    if (!this.#hasAppends) return (firstWrites.get(seen) ?? Infinity) < before;
    return [...firstWrites].some(([value, calledAt]) => calledAt < before && leadsTo(value, seen, true));
  }

  #writersOf(seen: Value, slots: readonly Slot[]): bigint {
    let writers = 0n;
    for (const { operation, bit } of slots) {
      const { type, written } = operation;
      if (type !== 'get' && type !== 'append' && leadsTo(written, seen, this.#hasAppends)) writers |= bit;
    }
    return writers;
  }
}
