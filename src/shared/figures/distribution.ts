import { count, duration, percent, percentTick } from '../basics/format';
import { niceStep, type Step } from '../basics/histogram';
import type { Axis } from './axis';
import type { Layer, LineLayer } from './plot';

/** The axes and layers of distribution functions. */

/** A function with at most this many steps is drawn in steps. */
const FEW_STEPS = 60;
/** Values beyond this fraction of a sample do not widen the axis. */
export const TAIL = 0.995;
/** The least span of an axis, so that a single trial has ticks to read: in ms, and as a fraction of its end. */
const LEAST_SPAN = { ms: 10, fraction: 0.1 } as const;

export const FRACTION_AXIS: Axis = {
  label: 'cumulative fraction',
  min: 0,
  max: 1.03,
  tick: percentTick,
  words: percent,
  at: [0, 0.25, 0.5, 0.75, 1],
};

/** The first and the last value of a function, without its far tail; empty for an empty function. */
export function bulkOf(steps: readonly Step[]): number[] {
  return [steps[0], steps.findLast(({ y }) => y <= TAIL)].flatMap((step) => step?.x ?? []);
}

/** An axis with round ends that holds the given times. */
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

/** A distribution function across the whole axis. */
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

/** The confidence band of a curve. */
export function bandAround(line: Layer & LineLayer, halfWidth: number): Layer {
  const points = line.points.map(({ x, y }) => ({
    x,
    low: Math.max(0, y - halfWidth),
    high: Math.min(1, y + halfWidth),
  }));
  return { ...line, kind: 'band', points };
}
