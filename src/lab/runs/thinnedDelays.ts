import { z } from 'zod';
import { MOST_SAMPLES } from '../../shared/delays/distribution';
import type { Bucket } from '../../shared/delays/histogram';

/**
 * This file shortens measured delays. It keeps some points of a delay's quantile function, between which the function
 * is taken to be straight. Each point keeps its rank, so a rare spike stays both as long and as rare as it was.
 */

interface Point {
  readonly rank: number;
  readonly ms: number;
}

/** Significant digits of interpolated samples and of merged counts. */
const DIGITS = { sample: 6, count: 9 };

export const thinnedSamplesSchema = z
  .strictObject({
    kind: z.literal('empirical'),
    /** Samples at evenly spaced ranks, from the minimum to the maximum. */
    samplesMs: z.array(z.number()).min(2),
    /** The original number of samples. */
    thinnedFrom: z.int().max(MOST_SAMPLES),
    /** Further samples as [0-based rank, ms], where `samplesMs` is too coarse: mostly in the tails. */
    ranked: z.array(z.tuple([z.int().min(0), z.number()])),
  })
  .refine(
    ({ samplesMs, thinnedFrom, ranked }) =>
      samplesMs.length <= thinnedFrom && ranked.every(([rank]) => rank < thinnedFrom),
    { error: 'a thinned delay has more samples than thinnedFrom allows' },
  );
type ThinnedSamples = z.infer<typeof thinnedSamplesSchema>;

/** Keeps `size` evenly spaced samples, and up to half as many others. @param size from 2 to the number of samples */
export function thinSamples(sortedMs: readonly number[], size: number): ThinnedSamples {
  const points = sortedMs.map((ms, rank) => ({ rank, ms }));
  const even = new Set(evenRanks(size, sortedMs.length));
  // The median is part of the delay's label.
  const median = Math.ceil(sortedMs.length / 2) - 1;
  const kept = keyPoints(points, [...even, median], size / 2);
  return {
    kind: 'empirical',
    samplesMs: kept.filter(({ rank }) => even.has(rank)).map(({ ms }) => ms),
    thinnedFrom: sortedMs.length,
    ranked: kept.filter(({ rank }) => !even.has(rank)).map(({ rank, ms }) => [rank, ms]),
  };
}

/** Returns as many samples as there were before thinning, by interpolating the missing ones. */
export function restoreSamples({ samplesMs, thinnedFrom, ranked }: ThinnedSamples): number[] {
  const points = [
    ...evenRanks(samplesMs.length, thinnedFrom).map((rank, at) => ({ rank, ms: samplesMs[at] ?? 0 })),
    ...ranked.map(([rank, ms]) => ({ rank, ms })),
  ].sort((a, b) => a.rank - b.rank);
  const restored = samplesMs.slice(0, 1);
  for (const [from, to] of neighbours(points)) {
    for (let rank = from.rank + 1; rank < to.rank; rank++) {
      const ms = Number(interpolate(from, to, rank).toPrecision(DIGITS.sample));
      restored[rank] = Math.min(to.ms, Math.max(from.ms, ms));
    }
    restored[to.rank] = to.ms;
  }
  return restored;
}

/** Merges a histogram's buckets into at most `size`, with the same minimum, maximum and total count. */
export function thinBuckets(buckets: readonly Bucket[], size: number): Bucket[] {
  const points: Point[] = [];
  let below = 0;
  for (const { fromMs, toMs, count } of buckets) {
    points.push({ rank: below, ms: fromMs }, { rank: below + count, ms: toMs });
    below += count;
  }
  return neighbours(keyPoints(points, [0, points.length - 1], size - 1))
    .filter(([from, to]) => to.rank > from.rank)
    .map(([from, to]) => ({
      fromMs: from.ms,
      toMs: to.ms,
      count: Number((to.rank - from.rank).toPrecision(DIGITS.count)),
    }));
}

function evenRanks(size: number, count: number): number[] {
  return Array.from({ length: size }, (_, at) => Math.round((at * (count - 1)) / (size - 1)));
}

/** Returns the points at the `required` indexes, and up to `more` that interpolation misses most (Douglas–Peucker). */
function keyPoints(points: readonly Point[], required: readonly number[], more: number): Point[] {
  const kept = new Set(required);
  const gaps = neighbours([...kept].sort((a, b) => a - b)).map(([from, to]) => gapOf(points, from, to));
  for (let added = 1; added <= more; added++) {
    const gap = gaps.reduce((a, b) => (b.error > a.error ? b : a));
    if (gap.error === 0) break;
    kept.add(gap.worst);
    gaps.splice(gaps.indexOf(gap), 1, gapOf(points, gap.from, gap.worst), gapOf(points, gap.worst, gap.to));
  }
  return points.filter((_, at) => kept.has(at));
}

/** The points between two kept ones, by index. */
interface Gap {
  readonly from: number;
  readonly to: number;
  /** The point that is farthest from the straight line. */
  readonly worst: number;
  /** The distance of `worst`, weighted by the gap's samples so that a long tail does not take all points. */
  readonly error: number;
}

function gapOf(points: readonly Point[], from: number, to: number): Gap {
  const [first, last] = [points[from], points[to]];
  let gap: Gap = { from, to, worst: from, error: 0 };
  if (first === undefined || last === undefined) return gap;
  const weight = Math.sqrt(last.rank - first.rank);
  for (const [at, { rank, ms }] of points.slice(from + 1, to).entries()) {
    const error = weight * Math.abs(ms - interpolate(first, last, rank));
    if (error > gap.error) gap = { from, to, worst: from + 1 + at, error };
  }
  return gap;
}

function interpolate(from: Point, to: Point, rank: number): number {
  return from.ms + ((to.ms - from.ms) * (rank - from.rank)) / (to.rank - from.rank);
}

function neighbours<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.flatMap((item, at) => {
    const next = items[at + 1];
    return next === undefined ? [] : [[item, next] as const];
  });
}
