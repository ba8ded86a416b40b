export interface Histogram {
  /** Lower edge of the first bin. Like the bin `width`, it is in the unit of the values. */
  readonly start: number;
  readonly width: number;
  readonly counts: readonly number[];
}

/** Returns the smallest number of the form 1, 2 or 5 times a power of ten that is at least `wanted`. */
export function niceStep(wanted: number): number {
  const power = 10 ** Math.floor(Math.log10(wanted));
  const step = [1, 2, 5, 10].find((factor) => factor * power >= wanted * (1 - 1e-9)) ?? 10;
  return step * power;
}

/** Returns the multiples of `step` from `min` to `max`, with floating-point error rounded away. */
export function multiplesOf(step: number, min: number, max: number): number[] {
  const first = Math.ceil(min / step - 1e-9);
  const last = Math.floor(max / step + 1e-9);
  return Array.from({ length: last - first + 1 }, (_, i) => Number(((first + i) * step).toPrecision(12)));
}

/** Counts values into at most `mostBins` bins with a round width and start. Returns null if there are no values. */
export function histogram(values: ArrayLike<number>, mostBins: number): Histogram | null {
  let low = Infinity;
  let high = -Infinity;
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? Number.NaN;
    if (value < low) low = value;
    if (value > high) high = value;
  }
  if (low > high) return null;
  let width = niceStep(Math.max((high - low) / mostBins, Math.abs(high) * 1e-3, 0.01));
  let start = Math.floor(low / width) * width;
  // Rounding the start down can add a bin, so widen the bins until they fit.
  while (Math.floor((high - start) / width) + 1 > mostBins) {
    width = niceStep(width * 1.01);
    start = Math.floor(low / width) * width;
  }
  const counts = new Array<number>(Math.floor((high - start) / width) + 1).fill(0);
  for (let i = 0; i < values.length; i++) {
    const bin = Math.min(counts.length - 1, Math.floor(((values[i] ?? 0) - start) / width));
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return { start, width, counts };
}

export interface Step {
  readonly x: number;
  /** Fraction of values at or below `x`, 0 to 1. */
  readonly y: number;
}

/**
 * Returns up to `limit` steps of the empirical distribution function, from the smallest value to the largest.
 * @param total sample size including censored values, which keep the curve below 1
 */
export function ecdf(sorted: ArrayLike<number>, limit: number, total = sorted.length): Step[] {
  const n = sorted.length;
  const steps: Step[] = [];
  const taken = Math.min(n, limit);
  for (let i = 0; i < taken; i++) {
    const rank = taken === 1 ? n : 1 + Math.round((i * (n - 1)) / (taken - 1));
    const x = sorted[rank - 1];
    if (x !== undefined) steps.push({ x, y: rank / total });
  }
  return steps;
}

/** The fraction of values at or below `x`; null without values. */
export function shareAt(steps: readonly Step[], x: number): number | null {
  if (steps.length === 0) return null;
  return steps.findLast((step) => step.x <= x)?.y ?? 0;
}

/** At most `limit` of the items, evenly chosen, including the first and the last. */
export function thin<Item>(items: readonly Item[], limit: number): readonly Item[] {
  if (items.length <= limit) return items;
  const step = (items.length - 1) / (limit - 1);
  return Array.from({ length: limit }, (_, i) => items[Math.round(i * step)]).filter(
    (item) => item !== undefined,
  );
}
