import type { Proportion } from '../basics/estimates';
import { percent, percentTick, plural } from '../basics/format';
import type { Plot } from './plot';

/** Builds a bar chart of how many terms each election took. @param shares ascending by `terms`, without gaps */
export function termsUsedFigure(
  shares: readonly { readonly terms: number; readonly share: Proportion }[],
): Plot {
  const first = shares[0]?.terms ?? 1;
  const last = Math.max(shares.at(-1)?.terms ?? 1, first + 3);
  const points = shares.map(({ terms, share }) => ({ ...share, x: terms, y: share.value ?? 0 }));
  const highest = Math.max(0.01, ...points.map(({ high }) => high));
  return {
    description: `Terms used by ${plural(points[0]?.n ?? 0, 'trial')}: ${points.map(({ x, y }) => `${x} in ${percent(y)}`).join(', ')}.`,
    height: 250,
    x: { label: 'terms used', min: first - 0.6, max: last + 0.6, tick: String, whole: true, ticks: 16 },
    y: { label: 'fraction of trials', min: 0, max: Math.min(1, highest) * 1.04, tick: percentTick },
    layers: [
      { kind: 'bars', points, barWidth: 0.72, colour: 'accent' },
      { kind: 'whiskers', points: points.filter(({ y }) => y > 0), colour: 'ink' },
    ],
  };
}
