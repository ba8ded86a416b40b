/** Logarithm of the ratio between histogram buckets. With 2% per bucket, quantiles are accurate to 1%. */
const GROWTH = Math.log(1.02);
const SMALLEST_MS = 0.001;
const BUCKETS = Math.ceil(Math.log(1e8) / GROWTH) + 1;

/** Placeholder for a time slice's buckets until its first value, as most histograms of hosted clusters stay empty. */
const UNUSED = new Uint32Array(0);

/**
 * A histogram over a sliding time window, which is divided into slices. The cost of adding and reading does not depend
 * on the number of values. Values below 0.001 count as 0, and values above 100,000 (ms) are clamped.
 */
export class SlidingHistogram {
  readonly #sliceMs: number;
  readonly #slices: { slice: number; n: number; counts: Uint32Array }[];

  /** @param slices number of time slices in the sliding window; values expire one slice at a time */
  constructor(spanMs: number, slices: number) {
    this.#sliceMs = spanMs / slices;
    this.#slices = Array.from({ length: slices }, () => ({
      slice: -1,
      n: 0,
      counts: UNUSED,
    }));
  }

  add(atMs: number, value: number): void {
    const slice = Math.floor(atMs / this.#sliceMs);
    const kept = this.#slices[slice % this.#slices.length];
    if (kept === undefined || slice < kept.slice) return;
    if (slice > kept.slice) {
      kept.slice = slice;
      kept.n = 0;
      kept.counts = kept.counts === UNUSED ? new Uint32Array(BUCKETS) : kept.counts.fill(0);
    }
    const bucket = bucketOf(value);
    kept.counts[bucket] = (kept.counts[bucket] ?? 0) + 1;
    kept.n += 1;
  }

  clear(): void {
    for (const kept of this.#slices) {
      kept.n = 0;
      kept.counts.fill(0);
    }
  }

  count(nowMs: number): number {
    return this.#live(nowMs).reduce((sum, kept) => sum + kept.n, 0);
  }

  /** Returns the `q` quantile (0 to 1) of the values in the sliding window, or null if there are none. */
  quantile(q: number, nowMs: number): number | null {
    return this.#quantiles([q], nowMs)[0] ?? null;
  }

  /**
   * Returns `shares` evenly spaced quantiles, at (i + 0.5) / shares, in ascending order. Empty if there are no values.
   */
  spread(shares: number, nowMs: number): number[] {
    return this.#quantiles(
      Array.from({ length: shares }, (_, i) => (i + 0.5) / shares),
      nowMs,
    );
  }

  /** @param qs quantile levels in ascending order, so that one pass over the buckets finds them all */
  #quantiles(qs: readonly number[], nowMs: number): number[] {
    const live = this.#live(nowMs);
    const n = live.reduce((sum, kept) => sum + kept.n, 0);
    if (n === 0) return [];
    let seen = 0;
    let next = 0;
    return qs.map((q) => {
      const rank = Math.max(1, Math.ceil(q * n));
      for (; seen < rank && next < BUCKETS; next += 1) {
        for (const kept of live) seen += kept.counts[next] ?? 0;
      }
      return valueOf(next - 1);
    });
  }

  #live(nowMs: number): { n: number; counts: Uint32Array }[] {
    const oldest = Math.floor(nowMs / this.#sliceMs) - this.#slices.length;
    return this.#slices.filter((kept) => kept.n > 0 && kept.slice > oldest);
  }
}

function bucketOf(value: number): number {
  if (!(value >= SMALLEST_MS)) return 0;
  return Math.min(BUCKETS - 1, 1 + Math.floor(Math.log(value / SMALLEST_MS) / GROWTH));
}

/** Returns the geometric midpoint of a histogram bucket. */
function valueOf(bucket: number): number {
  return bucket === 0 ? 0 : SMALLEST_MS * Math.exp((bucket - 0.5) * GROWTH);
}
