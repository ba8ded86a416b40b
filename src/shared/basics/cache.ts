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

/** Holds at most `capacity` values, and drops the least recently used one first. */
export class LruCache<Value> implements Store<string, Value> {
  readonly #values = new Map<string, Value>();

  constructor(private readonly capacity: number) {}

  get(key: string): Value | undefined {
    const value = this.#values.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: string, value: Value): void {
    this.#values.delete(key);
    this.#values.set(key, value);
    if (this.#values.size <= this.capacity) return;
    const [oldest = key] = this.#values.keys();
    this.#values.delete(oldest);
  }
}

export function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
