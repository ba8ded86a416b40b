import type { Point } from '../../../shared/figures/svg';
import type { Series } from '../../state/cluster/series';

/**
 * Downsamples a series in [fromMs, toMs] for drawing, keeping the minimum and maximum of each of `buckets` equal time
 * slices, in time order. `x` is seconds relative to `toMs` (≤ 0), and `y` is `scale(value)`. The last value before
 * `fromMs` is carried to the left edge, and gaps (NaN) are preserved.
 */
export function minMaxBuckets(
  series: Series,
  fromMs: number,
  toMs: number,
  buckets: number,
  scale: (value: number) => number = (v) => v,
): Point[] {
  const points: Point[] = [];
  const add = (timeMs: number, value: number) => points.push({ x: (timeMs - toMs) / 1000, y: scale(value) });
  const first = series.firstFrom(fromMs);
  if (first > 0 && !Number.isNaN(series.value(first - 1))) add(fromMs, series.value(first - 1));
  const sliceMs = (toMs - fromMs) / buckets;
  let i = first;
  while (i < series.length && series.time(i) <= toMs) {
    if (Number.isNaN(series.value(i))) {
      add(series.time(i), NaN);
      i++;
      continue;
    }
    const endMs = fromMs + (Math.floor((series.time(i) - fromMs) / sliceMs) + 1) * sliceMs;
    let low = i;
    let high = i;
    let next = i + 1;
    for (; next < series.length && series.time(next) < endMs && series.time(next) <= toMs; next++) {
      if (Number.isNaN(series.value(next))) break;
      if (series.value(next) < series.value(low)) low = next;
      if (series.value(next) > series.value(high)) high = next;
    }
    const [one, other] = low < high ? [low, high] : [high, low];
    add(series.time(one), series.value(one));
    if (other !== one) add(series.time(other), series.value(other));
    i = next;
  }
  return points;
}

/** Splits a line into contiguous segments at its gaps (points whose y is NaN). */
export function partsOf<P extends { readonly y: number }>(points: readonly P[]): readonly (readonly P[])[] {
  const parts: P[][] = [[]];
  for (const point of points)
    if (Number.isNaN(point.y)) parts.push([]);
    else parts.at(-1)?.push(point);
  return parts.filter((part) => part.length > 0);
}

/** Returns the minimum and maximum y of the lines, ignoring gaps, or null if there are no values. */
export function rangeOf(
  lines: readonly { readonly points: readonly Point[] }[],
): { readonly low: number; readonly high: number } | null {
  let low = Infinity;
  let high = -Infinity;
  for (const { points } of lines)
    for (const { y } of points) {
      if (y < low) low = y;
      if (y > high) high = y;
    }
  return low > high ? null : { low, high };
}
