/** Cap on each value in the winsorised mean: this quantile of all values, rounded up to whole ms, plus the margin. */
const BOUND = { quantile: 0.9, marginMs: 4 };

/** A winsorised mean of delays: a consistently slow disk counts in full, but a few stalls cannot dominate it. */
export class BoundedMean {
  /** Count and sum of the values, keyed by value rounded up to whole ms. */
  readonly #buckets = new Map<number, { count: number; sumMs: number }>();
  #count = 0;

  add(ms: number): void {
    const { count = 0, sumMs = 0 } = this.#buckets.get(Math.ceil(ms)) ?? {};
    this.#buckets.set(Math.ceil(ms), { count: count + 1, sumMs: sumMs + ms });
    this.#count += 1;
  }

  /** The winsorised mean, or null if no values were added. */
  get meanMs(): number | null {
    let [seen, totalMs, boundMs] = [0, 0, Infinity];
    for (const [upToMs, { count, sumMs }] of [...this.#buckets].sort(([a], [b]) => a - b)) {
      totalMs += Math.min(sumMs, count * boundMs);
      seen += count;
      if (seen >= BOUND.quantile * this.#count) boundMs = Math.min(boundMs, upToMs + BOUND.marginMs);
    }
    return seen === 0 ? null : totalMs / seen;
  }
}
