import type { Axis } from '../../../shared/figures/axis';
import type { Layer, LineLayer, Mark, Plot } from '../../../shared/figures/plot';

/** A line in a time-series chart. Its x values are seconds relative to the end of the axis (≤ 0). */
export type TimeLine = Layer & LineLayer;

/** A y axis whose range is derived from the plotted values. */
export interface ValueAxis extends Pick<Axis, 'label' | 'tick' | 'whole'> {
  readonly leastSpan: number;
  readonly fromZero?: boolean;
}

const PADDING = 0.08;

export function timeFigure(
  x: Axis,
  y: ValueAxis,
  lines: readonly TimeLine[],
  marks: readonly Mark[],
): Omit<Plot, 'description'> {
  return {
    height: 320,
    x,
    y: axisFor(y, lines),
    layers: [{ kind: 'marks', points: marks, colour: 'grey' }, ...lines],
  };
}

/** Returns an axis that contains all values of the lines, with some padding. */
export function axisFor({ leastSpan, fromZero = false, ...y }: ValueAxis, lines: readonly TimeLine[]): Axis {
  const { low, high } = rangeOf(lines) ?? { low: 0, high: 1 };
  const pad = fromZero ? high * PADDING : Math.max(leastSpan / 2, (high - low) * PADDING);
  const min = fromZero ? 0 : Math.max(0, low - pad);
  return { ...y, min, max: Math.max(high + pad, min + leastSpan), ticks: 4 };
}

/** Returns the minimum and maximum y of the lines, ignoring gaps, or null if there are no values. */
function rangeOf(lines: readonly TimeLine[]): { readonly low: number; readonly high: number } | null {
  let low = Infinity;
  let high = -Infinity;
  for (const { points } of lines)
    for (const { y } of points) {
      if (y < low) low = y;
      if (y > high) high = y;
    }
  return low > high ? null : { low, high };
}
