import { multiplesOf, niceStep } from '../basics/histogram';

export interface Axis {
  /** The axis title: the quantity and its unit. */
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly tick: (value: number) => string;
  /** Formats a value for the chart's data table. Defaults to `tick`, which may be too terse. */
  readonly words?: (value: number) => string;
  /** Approximate number of ticks. Defaults to 5. */
  readonly ticks?: number;
  readonly whole?: boolean;
  /** Whether the scale is logarithmic, which requires `min` and `max` to be positive. */
  readonly logarithmic?: boolean;
  /** Whether the axis has grid lines on screen. The left axis always has them. */
  readonly hasGrid?: boolean;
  readonly at?: readonly number[];
  /** Whether the ticks are names. Unlike a number, a name cannot be inferred from its neighbours, so all are drawn. */
  readonly isNamed?: boolean;
}

/** Returns an axis's tick positions in ascending order: round values, unless `at` fixes them. */
export function ticksOf({
  min,
  max,
  ticks = 5,
  whole = false,
  logarithmic = false,
  at,
}: Axis): readonly number[] {
  if (at !== undefined) return at;
  if (logarithmic) return powersOfTen(min, max);
  const span = max - min;
  if (!(span > 0)) return [min];
  return multiplesOf(Math.max(niceStep(span / ticks), whole ? 1 : 0), min, max);
}

function powersOfTen(min: number, max: number): number[] {
  const first = Math.ceil(Math.log10(min) - 1e-9);
  const last = Math.floor(Math.log10(max) + 1e-9);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => 10 ** (first + i));
}

export function scaleOf(
  { min, max, logarithmic = false }: Axis,
  fromPx: number,
  toPx: number,
): (value: number) => number {
  const by = logarithmic ? Math.log : (value: number) => value;
  const span = by(max) - by(min);
  return (value) =>
    span > 0 ? fromPx + ((by(value) - by(min)) / span) * (toPx - fromPx) : (fromPx + toPx) / 2;
}

/** Returns a round maximum for a zero-based axis with about `ticks` ticks: the first tick at or above `highest`. */
export function roundTop(highest: number, ticks = 5): number {
  const step = niceStep(highest / ticks);
  return Number((Math.ceil((highest / step) * (1 - 1e-9)) * step).toPrecision(12));
}
