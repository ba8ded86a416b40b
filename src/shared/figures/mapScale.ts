import type { Metric } from '../results/metrics';
import { roundTop } from './axis';
import { multiplesOf, niceStep } from '../basics/histogram';

/**
 * The transform of a heat map's colour scale. Fractions, counts and hourly rates use `root` (square root), so that 0.5%
 * and 2% look different beside 60%. Daily rates use `log`, as do other values that span a factor of ten.
 */
export type ScaleKind = 'root' | 'linear' | 'log';

export interface Scale {
  readonly kind: ScaleKind;
  readonly min: number;
  readonly max: number;
}

const WIDE = 10;
/** About one event per year, as a daily rate: the bottom of the colour scale for daily rates. */
const ONE_A_YEAR = 0.003;
const TICKS = 4;

/** Returns a colour scale for the values, or a scale from 0 to 1 if there are none. */
export function scaleOf(values: readonly number[], unit: Metric['unit']): Scale {
  if (values.length === 0) return { kind: 'linear', min: 0, max: 1 };
  const low = values.reduce((a, b) => Math.min(a, b));
  const high = values.reduce((a, b) => Math.max(a, b));
  if (unit === 'share')
    return { kind: 'root', min: 0, max: Math.min(1, roundTop(Math.max(high, 0.001), TICKS)) };
  if (unit === 'count' || unit === 'perHour')
    return { kind: 'root', min: 0, max: roundTop(Math.max(high, 1), TICKS) };
  if (unit === 'perDay') return { kind: 'log', min: ONE_A_YEAR, max: Math.max(high, 1) };
  if (low > 0 && high / low >= WIDE) return { kind: 'log', min: low, max: high };
  const step = niceStep(Math.max(high - low, high / 100, 1e-6) / TICKS);
  const min = Math.max(0, Math.floor(low / step) * step);
  return { kind: 'linear', min, max: Math.max(Math.ceil(high / step) * step, min + step) };
}

/** Maps a value to its position on the scale, clamped to [0, 1]. */
export function placeOf({ kind, min, max }: Scale, value: number): number {
  const by = { root: Math.sqrt, linear: (x: number) => x, log: Math.log }[kind];
  const at = (by(value) - by(min)) / (by(max) - by(min));
  return Number.isFinite(at) ? Math.min(1, Math.max(0, at)) : 0;
}

/** Returns round tick values for a colour scale in ascending order, including the ends if they are round. */
export function ticksOf(scale: Scale): readonly number[] {
  const { kind, min, max } = scale;
  const all =
    kind === 'linear'
      ? multiplesOf(niceStep((max - min) / TICKS), min, max)
      : decadeTicks(kind === 'log' ? min : max / 1000, max);
  const ticks = kind === 'root' ? [0, ...all] : all;
  return ticks.filter((tick, i) => {
    const next = ticks[i + 1];
    return next === undefined || placeOf(scale, next) - placeOf(scale, tick) > 0;
  });
}

/** Returns the values 1, 2 and 5 times a power of ten that lie within [min, max]. */
function decadeTicks(min: number, max: number): number[] {
  const ticks: number[] = [];
  for (let power = Math.floor(Math.log10(min)); power <= Math.log10(max); power++)
    for (const digit of [1, 2, 5]) {
      const tick = Number((digit * 10 ** power).toPrecision(12));
      if (tick >= min * (1 - 1e-9) && tick <= max * (1 + 1e-9)) ticks.push(tick);
    }
  return ticks;
}
