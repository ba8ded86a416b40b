/** Buckets of a histogram grow by 2% each: a quantile is within 1% of the value that it stands for. */
const GROWTH = Math.log(1.02);
const SMALLEST_MS = 0.001;
const BUCKETS = Math.ceil(Math.log(1e8) / GROWTH) + 1;

/** A slice gets its buckets with its first value: most histograms of hosted clusters stay empty. */
const UNUSED = new Uint32Array(0);

/**
 * A histogram of recent values, with one part for each slice of time. Adding and reading take the same time however
 * many values there are. Values go from 0.001 to 100,000 (ms); smaller ones count as 0, larger ones as the largest.
 */
export class SlidingHistogram {
  readonly #sliceMs: number;
  readonly #slices: { slice: number; n: number; counts: Uint32Array }[];

  /** @param spanMs how long a value counts, accurate to one of `slices` slices */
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

  /** Forgets all values. */
  clear(): void {
    for (const kept of this.#slices) {
      kept.n = 0;
      kept.counts.fill(0);
    }
  }

  /** How many values there are. */
  count(nowMs: number): number {
    return this.#live(nowMs).reduce((sum, kept) => sum + kept.n, 0);
  }

  /** The smallest value that a share `q` of them does not exceed; null when there are none. */
  quantile(q: number, nowMs: number): number | null {
    return this.#quantiles([q], nowMs)[0] ?? null;
  }

  /** Quantiles in the middle of `shares` equal parts, ascending; empty without values. */
  spread(shares: number, nowMs: number): number[] {
    return this.#quantiles(
      Array.from({ length: shares }, (_, i) => (i + 0.5) / shares),
      nowMs,
    );
  }

  /** @param qs ascending, so that one pass over the buckets finds them all */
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

/** The geometric middle of a bucket. */
function valueOf(bucket: number): number {
  return bucket === 0 ? 0 : SMALLEST_MS * Math.exp((bucket - 0.5) * GROWTH);
}
