import { count, duration, percent, percentTick } from '../basics/format';
import { niceStep, type Step } from '../basics/histogram';
import type { Axis } from './axis';
import type { Layer, LineLayer } from './plot';

/** A CDF with at most this many points is drawn as a step function. */
const FEW_STEPS = 60;
/** Values above this quantile of a sample do not widen the axis. */
export const TAIL = 0.995;
/** Minimum span of a time axis, in ms and as a fraction of the largest value, so that even one trial gets ticks. */
const LEAST_SPAN = { ms: 10, fraction: 0.1 } as const;

export const FRACTION_AXIS: Axis = {
  label: 'cumulative fraction',
  min: 0,
  max: 1.03,
  tick: percentTick,
  words: percent,
  at: [0, 0.25, 0.5, 0.75, 1],
};

/** Returns a CDF's first and last x values, ignoring the tail beyond `TAIL`. Empty for an empty CDF. */
export function bulkOf(steps: readonly Step[]): number[] {
  return [steps[0], steps.findLast(({ y }) => y <= TAIL)].flatMap((step) => step?.x ?? []);
}

/** Returns a time axis with round ends that covers the given values. */
export function timeAxis(label: string, valuesMs: readonly number[]): Axis {
  const look = { label: `${label}, ms`, tick: count, words: duration, ticks: 9 };
  if (valuesMs.length === 0) return { ...look, min: 0, max: 500 };
  const [least, greatest] = [Math.min(...valuesMs), Math.max(...valuesMs)];
  const spare = Math.max(0, Math.max(LEAST_SPAN.ms, LEAST_SPAN.fraction * greatest) - (greatest - least)) / 2;
  const [low, high] = [least - spare, greatest + spare];
  const step = niceStep(Math.max(1, (high - low) / 8));
  return { ...look, min: Math.max(0, Math.floor(low / step) * step), max: Math.ceil(high / step) * step };
}

type Look = Pick<Layer, 'name' | 'colour' | 'onRight'> & Pick<LineLayer, 'dash' | 'width'>;

/** Builds a line layer for a CDF, extended to both ends of the axis. */
export function curve(steps: readonly Step[], { min, max }: Axis, look: Look): Layer & LineLayer {
  const [first, last] = [steps[0], steps.at(-1)];
  const points =
    first === undefined || last === undefined
      ? []
      : [
          { x: Math.min(min, first.x), y: 0 },
          { x: first.x, y: 0 },
          ...steps,
          { x: Math.max(max, last.x), y: last.y },
        ];
  return { ...look, kind: 'line', points, stepped: steps.length <= FEW_STEPS };
}

export function bandAround(line: Layer & LineLayer, halfWidth: number): Layer {
  const points = line.points.map(({ x, y }) => ({
    x,
    low: Math.max(0, y - halfWidth),
    high: Math.min(1, y + halfWidth),
  }));
  return { ...line, kind: 'band', points };
}
