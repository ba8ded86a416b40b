import type { Point } from '../../../shared/figures/svg';
import type { Stretch } from '../../state/cluster/section';
import type { Series } from '../../state/cluster/series';

const BUCKETS = 300;

/** Returns the downsampled points of a series within a stretch, with its last value held until the stretch's end. */
export function pointsOf(series: Series, { fromMs, toMs }: Stretch): Point[] {
  const points = minMaxBuckets(series, fromMs, toMs, BUCKETS);
  const last = points.at(-1);
  return last === undefined || last.x === 0 ? points : [...points, { x: 0, y: last.y }];
}

/**
 * Downsamples a series in [fromMs, toMs] for drawing, keeping the minimum and maximum of each of `buckets` equal time
 * slices, in time order. `x` is seconds relative to `toMs` (≤ 0). The last value before `fromMs` is carried to the
 * left edge, and gaps (NaN) are preserved.
 */
export function minMaxBuckets(series: Series, fromMs: number, toMs: number, buckets: number): Point[] {
  const points: Point[] = [];
  const add = (timeMs: number, value: number) => points.push({ x: (timeMs - toMs) / 1000, y: value });
  const first = series.firstFrom(fromMs);
  if (first > 0 && !Number.isNaN(series.value(first - 1))) add(fromMs, series.value(first - 1));
  const sliceMs = Math.max(1, toMs - fromMs) / buckets;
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
