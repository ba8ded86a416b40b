import { NONE, type Operation, type Value } from './operation';

/** A group of writes of unknown outcome with the same effect. They are interchangeable, since none has a deadline. */
export interface WriteKind {
  readonly example: Operation;
  called: number;
  /** Number of these writes that every remaining search state has already used. */
  spent: number;
}

/**
 * The number of unknown-outcome writes of each kind that a state has used. An unlisted kind defaults to its `spent`.
 */
export type Usage = ReadonlyMap<WriteKind, number>;

export const NO_USAGE: Usage = new Map();

export function usedOf(usage: Usage, kind: WriteKind): number {
  return Math.max(usage.get(kind) ?? 0, kind.spent);
}

export function withOneMore(usage: Usage, kind: WriteKind): Usage {
  const next = new Map<WriteKind, number>();
  for (const [other, count] of usage) if (count > other.spent) next.set(other, count);
  return next.set(kind, usedOf(usage, kind) + 1);
}

export function usesNoMore(a: Usage, b: Usage): boolean {
  if (a === b) return true;
  for (const [kind, count] of a) if (count > usedOf(b, kind)) return false;
  return true;
}

/** Moves the counts common to all the usages into each kind's `spent`, which keeps later states' maps small. */
export function spendCommon(usages: readonly Usage[]): void {
  for (const kind of usages[0]?.keys() ?? NONE)
    kind.spent = usages.reduce((least, usage) => Math.min(least, usedOf(usage, kind)), Infinity);
}

/** Writes of unknown outcome, indexed by value so that thousands of timed-out writes barely slow the search. */
export class UnknownWrites {
  /** The `put`, `delete` and `cas` operations, keyed by the value they leave. */
  readonly #byResult = new Map<Value, WriteKind[]>();
  readonly #appends = new Map<Value, WriteKind[]>();
  readonly #resultLengths = new Set<number>();
  readonly #appendLengths = new Set<number>();
  readonly #added: WriteKind[] = [];

  get size(): number {
    return this.#added.length;
  }

  add(write: Operation): WriteKind {
    const isAppend = write.type === 'append';
    const index = isAppend ? this.#appends : this.#byResult;
    const kinds = index.get(write.written) ?? [];
    let kind = kinds.find(({ example }) => example.type === write.type && example.seen === write.seen);
    if (kind === undefined) {
      kind = { example: write, called: 0, spent: 0 };
      kinds.push(kind);
      index.set(write.written, kinds);
      (isAppend ? this.#appendLengths : this.#resultLengths).add(write.written?.length ?? 0);
    }
    kind.called += 1;
    this.#added.push(kind);
    return kind;
  }

  /** Undoes all but the first `size` additions. */
  rewind(size: number): void {
    for (const kind of this.#added.splice(size)) kind.called -= 1;
  }

  /**
   * Returns the unspent `put`, `delete` and `cas` operations whose result is `seen` or, with appends, a prefix of it.
   */
  leadingTo(seen: Value, hasAppends: boolean): readonly WriteKind[] {
    if (this.size === 0) return NONE;
    if (!hasAppends || seen === null) return available(this.#byResult.get(seen));
    const prefixes = [...this.#resultLengths].filter((n) => n <= seen.length).map((n) => seen.slice(0, n));
    return [null, ...prefixes].flatMap((prefix) => available(this.#byResult.get(prefix)));
  }

  /** Returns the unspent appends whose text occurs at `offset` in `seen`. */
  appendsAt(seen: string, offset: number): readonly WriteKind[] {
    return [...this.#appendLengths]
      .filter((length) => offset + length <= seen.length)
      .flatMap((length) => available(this.#appends.get(seen.slice(offset, offset + length))));
  }
}

function available(kinds: readonly WriteKind[] | undefined): readonly WriteKind[] {
  return kinds?.filter(({ called, spent }) => called > spent) ?? NONE;
}
