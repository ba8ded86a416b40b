import { multiplesOf, niceStep } from '../basics/histogram';

/** One axis of a plot, linear unless it says otherwise. */
export interface Axis {
  /** What is measured, with its unit. */
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly tick: (value: number) => string;
  /** A value in a table, where a tick's text is too short. */
  readonly words?: (value: number) => string;
  /** About how many ticks there is room for; 5 unless said otherwise. */
  readonly ticks?: number;
  /** Ticks at whole numbers only. */
  readonly whole?: boolean;
  /** By the logarithm; its ends are above 0. */
  readonly logarithmic?: boolean;
  /** Draws grid lines on screen, which the left axis always has. */
  readonly hasGrid?: boolean;
  /** Fixed tick positions. */
  readonly at?: readonly number[];
}

/** Round values within the axis, in ascending order. */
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

/** From a value to its place between two pixels. */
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

/** The end of an axis from zero: the first tick at or above `highest`, with about `ticks` ticks. */
export function roundTop(highest: number, ticks = 5): number {
  const step = niceStep(highest / ticks);
  return Number((Math.ceil((highest / step) * (1 - 1e-9)) * step).toPrecision(12));
}
