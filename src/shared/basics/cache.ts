/** A `Map` for few keys, a `WeakMap` for values that last as long as their key, or an `LruCache`. */
interface Store<Key, Value> {
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/** Returns the stored value, or computes and stores one. Nothing is stored if `compute` throws. */
export function cached<Key, Value>(
  store: Store<Key, Value>,
  key: NoInfer<Key>,
  compute: (key: Key) => NoInfer<Value>,
): Value {
  const known = store.get(key);
  if (known !== undefined) return known;
  const value = compute(key);
  store.set(key, value);
  return value;
}

/** Holds at most `capacity` values, or values of that weight, and drops the least recently used one first. */
export class LruCache<Value> implements Store<string, Value> {
  readonly #values = new Map<string, Value>();

  /** @param weightOf is asked whenever a value is added, so a value may grow */
  constructor(
    private readonly capacity: number,
    private readonly weightOf?: (value: Value) => number,
  ) {}

  get(key: string): Value | undefined {
    const value = this.#values.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: string, value: Value): void {
    const values = this.#values;
    const isKnown = values.delete(key);
    values.set(key, value);
    if (isKnown) return;
    const { weightOf } = this;
    let weight = weightOf ? values.values().reduce((sum, held) => sum + weightOf(held), 0) : values.size;
    for (const [oldest, held] of values) {
      if (weight <= this.capacity) return;
      weight -= weightOf?.(held) ?? 1;
      values.delete(oldest);
    }
  }
}

export function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
