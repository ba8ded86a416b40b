/** A histogram bucket: `count` values spread evenly from `fromMs` to `toMs`. The bounds may be equal. */
export interface Bucket {
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
}

/** Histogram buckets in ascending order. They do not overlap, and none is empty. */
type Buckets = readonly Bucket[];

/** Maximum size of a bucket built from samples, as a fraction of the number of samples above it. */
const TAIL_RESOLUTION = 0.02;
const RELATIVE_WIDTH = 0.05;
const MIN_WIDTH_MS = 0.001;
const MAX_MERGED_BUCKETS = 1000;

const tailCountCache = new WeakMap<Buckets, Float64Array>();

/** Returns the number of values in bucket i and above, for each i. Cached: simulations draw millions of times. */
function tailCounts(buckets: Buckets): Float64Array {
  const cached = tailCountCache.get(buckets);
  if (cached !== undefined) return cached;
  const counts = new Float64Array(buckets.length + 1);
  for (let i = buckets.length - 1; i >= 0; i--) counts[i] = (counts[i + 1] ?? 0) + (buckets[i]?.count ?? 0);
  tailCountCache.set(buckets, counts);
  return counts;
}

/** Returns a histogram's total count, rounded because buckets built from percentiles have fractional counts. */
export function histogramCount(buckets: Buckets): number {
  return Math.max(1, Math.round(tailCounts(buckets)[0] ?? 0));
}

/** Returns the fraction of a histogram's values that exceed `ms`. */
export function histogramTail(ms: number, buckets: Buckets): number {
  const at = firstIndex(buckets.length, (i) => (buckets[i]?.toMs ?? 0) > ms);
  const bucket = buckets[at];
  if (bucket === undefined) return 0;
  const { fromMs, toMs, count } = bucket;
  const counts = tailCounts(buckets);
  const within = ms < fromMs ? 1 : (toMs - ms) / (toMs - fromMs);
  return ((counts[at + 1] ?? 0) + within * count) / (counts[0] ?? 1);
}

/** Returns the `p`-quantile (0 to 1), interpolating linearly within a bucket like Prometheus's `histogram_quantile`. */
export function histogramQuantile(p: number, buckets: Buckets): number {
  const counts = tailCounts(buckets);
  const total = counts[0] ?? 0;
  const above = total - p * total;
  const at = firstIndex(buckets.length - 1, (i) => (counts[i + 1] ?? 0) <= above);
  const { fromMs = 0, toMs = 0, count = 1 } = buckets[at] ?? {};
  return Math.max(fromMs, toMs - ((toMs - fromMs) * (above - (counts[at + 1] ?? 0))) / count);
}

/**
 * Groups sorted samples into a few hundred buckets. The 99 largest samples stay exact, and the fraction of values above
 * any threshold has a relative error of at most 2%.
 */
export function bucketsOfSamples(sortedMs: readonly number[]): Bucket[] {
  const buckets: Bucket[] = [];
  let end = sortedMs.length;
  while (end > 0) {
    const toMs = sortedMs[end - 1] ?? 0;
    const firstFrom = (ms: number): number => firstIndex(end, (i) => (sortedMs[i] ?? 0) >= ms);
    const byCount = end - Math.floor((sortedMs.length - end) * TAIL_RESOLUTION);
    const byWidth = firstFrom(toMs * (1 - RELATIVE_WIDTH) - MIN_WIDTH_MS);
    const start = Math.min(firstFrom(toMs), Math.max(byCount, byWidth));
    buckets.push({ fromMs: sortedMs[start] ?? 0, toMs, count: end - start });
    end = start;
  }
  return buckets.reverse();
}

/** Merges buckets, which may overlap and be in any order, into one sorted histogram. */
export function mergedBuckets(parts: readonly Bucket[]): Bucket[] {
  const bounds = [...new Set(parts.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((a, b) => a - b);
  // Slot 2i holds the values equal to bound i, and slot 2i + 1 those between it and the next.
  const slots = bounds.flatMap((ms, i) => [
    { fromMs: ms, toMs: ms, count: 0 },
    { fromMs: ms, toMs: bounds[i + 1] ?? ms, count: 0 },
  ]);
  const slotOf = (ms: number): number => 2 * firstIndex(bounds.length, (i) => (bounds[i] ?? 0) >= ms);
  for (const { fromMs, toMs, count } of parts) {
    for (const slot of slots.slice(slotOf(fromMs), Math.max(slotOf(toMs), slotOf(fromMs) + 1)))
      slot.count += fromMs === toMs ? count : (count * (slot.toMs - slot.fromMs)) / (toMs - fromMs);
  }
  return coarsened(slots.filter(({ count }) => count > 0)).map((bucket) => ({
    ...bucket,
    count: Number(bucket.count.toPrecision(9)),
  }));
}

/** Returns a histogram of `count` values, each of whose percentiles combines the same percentile of the given ones. */
export function atEachPercentile(
  histograms: readonly Buckets[],
  combine: (...valuesMs: number[]) => number,
  count: number,
): Bucket[] {
  const [only, another] = histograms;
  if (only !== undefined && another === undefined) return [...only];
  const sharesAbove = histograms.map((buckets) => tailCounts(buckets).map((n, _, all) => n / (all[0] ?? 1)));
  const bounds = [...new Set(sharesAbove.flatMap((shares) => [...shares]))].sort((a, b) => b - a);
  const parts = bounds.slice(1).map((end, at) => {
    const start = bounds[at] ?? 1;
    // Between two bounds, each histogram stays within one bucket.
    const valueAt = (share: number): number =>
      combine(
        ...histograms.map((buckets, of) => {
          const shares = sharesAbove[of] ?? [];
          const i = firstIndex(buckets.length, (one) => (shares[one + 1] ?? 0) <= end);
          const { fromMs = 0, toMs = 0 } = buckets[i] ?? {};
          const [first = 1, last = 0] = [shares[i], shares[i + 1]];
          return fromMs + ((toMs - fromMs) * (first - share)) / (first - last);
        }),
      );
    const [fromMs = 0, toMs = 0] = [start, end].map((share) => Number(valueAt(share).toPrecision(9)));
    return { fromMs, toMs, count: (start - end) * count };
  });
  return mergedBuckets(parts);
}

/** Merges the lowest buckets in pairs until at most `MAX_MERGED_BUCKETS` remain. The tail keeps its resolution. */
function coarsened(buckets: Buckets): Buckets {
  if (buckets.length <= MAX_MERGED_BUCKETS) return buckets;
  const pairs = Math.floor(buckets.length / 3);
  const joined = Array.from({ length: pairs }, (_, i) =>
    buckets.slice(2 * i, 2 * i + 2).reduce((a, b) => ({ ...a, toMs: b.toMs, count: a.count + b.count })),
  );
  return coarsened([...joined, ...buckets.slice(2 * pairs)]);
}

/** Binary-searches for the first index at which `holds` is true. Returns `length` if there is none. */
export function firstIndex(length: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
