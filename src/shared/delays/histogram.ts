/** `count` values spread evenly over a range, or all equal if its bounds are. */
export interface Bucket {
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
}

/** Ascending, with no overlap and no empty bucket. */
type Buckets = readonly Bucket[];

/** Limits of a bucket made from samples: its share of the values above it, and its width. */
const TAIL_RESOLUTION = 0.02;
const RELATIVE_WIDTH = 0.05;
const MIN_WIDTH_MS = 0.001;
const MAX_MERGED_BUCKETS = 1000;

const tailCountCache = new WeakMap<Buckets, Float64Array>();

/** Entry i counts the values in bucket i and above. Cached, because simulations draw millions of times. */
function tailCounts(buckets: Buckets): Float64Array {
  const cached = tailCountCache.get(buckets);
  if (cached !== undefined) return cached;
  const counts = new Float64Array(buckets.length + 1);
  for (let i = buckets.length - 1; i >= 0; i--) counts[i] = (counts[i + 1] ?? 0) + (buckets[i]?.count ?? 0);
  tailCountCache.set(buckets, counts);
  return counts;
}

/** Rounded: buckets made from percentiles have fractional counts. */
export function histogramCount(buckets: Buckets): number {
  return Math.max(1, Math.round(tailCounts(buckets)[0] ?? 0));
}

/** The share of values longer than `ms`. */
export function histogramTail(ms: number, buckets: Buckets): number {
  const at = firstIndex(buckets.length, (i) => (buckets[i]?.toMs ?? 0) > ms);
  const bucket = buckets[at];
  if (bucket === undefined) return 0;
  const { fromMs, toMs, count } = bucket;
  const counts = tailCounts(buckets);
  const within = ms < fromMs ? 1 : (toMs - ms) / (toMs - fromMs);
  return ((counts[at + 1] ?? 0) + within * count) / (counts[0] ?? 1);
}

/** Interpolates linearly within a bucket, like Prometheus's `histogram_quantile`. @param p from 0 to 1 */
export function histogramQuantile(p: number, buckets: Buckets): number {
  const counts = tailCounts(buckets);
  const total = counts[0] ?? 0;
  const above = total - p * total;
  const at = firstIndex(buckets.length - 1, (i) => (counts[i + 1] ?? 0) <= above);
  const { fromMs = 0, toMs = 0, count = 1 } = buckets[at] ?? {};
  return Math.max(fromMs, toMs - ((toMs - fromMs) * (above - (counts[at + 1] ?? 0))) / count);
}

/**
 * Groups ascending samples into a few hundred buckets. The longest 99 stay exact, and the share of values above any
 * threshold is correct to within 2% of that share.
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

/** One histogram of buckets that may overlap, in any order. */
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

/** Joins the shortest buckets in pairs until there are few enough. The tail keeps its resolution. */
function coarsened(buckets: Buckets): Buckets {
  if (buckets.length <= MAX_MERGED_BUCKETS) return buckets;
  const pairs = Math.floor(buckets.length / 3);
  const joined = Array.from({ length: pairs }, (_, i) =>
    buckets.slice(2 * i, 2 * i + 2).reduce((a, b) => ({ ...a, toMs: b.toMs, count: a.count + b.count })),
  );
  return coarsened([...joined, ...buckets.slice(2 * pairs)]);
}

/** Binary search for the index from which `holds` is true; `length` if there is none. */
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
