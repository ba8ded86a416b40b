import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { Timeouts } from '../../../shared/predict/timeouts';

/** This file holds the scale that the timeout slider and the tuning curves share. It starts at 0. */

const ENDS_MS = [50, 100, 200, 400, 600, 1000, 1600, 2000, 4000, 6000, 10_000, 16_000, 20_000, 40_000];
/** A new scale reaches this multiple of the longest maximum, and of the minimum, which covers most recommendations. */
const REACH = { ofMaximum: 1.5, ofMinimum: 5 };
/** A scale is kept while the longest maximum lies within these shares of it, and the curve goes on beyond advice. */
const KEPT = { from: 0.2, to: 0.98, adviceTo: 0.8 };

/**
 * Returns the end of the scale, ms: the previous one if it still suits the ranges, so that the curves stay in place.
 *
 * @param ranges the current range, and the advised one if there is one
 */
export function scaleEndMs(ranges: readonly Timeouts[], previousMs = 0): number {
  const maxMs = Math.max(...ranges.map((range) => range.maxMs));
  const toShare = maxMs === ranges[0]?.maxMs ? KEPT.to : KEPT.adviceTo;
  if (maxMs >= KEPT.from * previousMs && maxMs <= toShare * previousMs) return previousMs;
  const wantedMs = Math.max(REACH.ofMaximum * maxMs, ...ranges.map(({ minMs }) => REACH.ofMinimum * minMs));
  return ENDS_MS.find((ms) => ms >= wantedMs) ?? MAX_TIMEOUT_MS;
}

/** Returns the step of an arrow key, ms, chosen so that the slider has at most about a thousand positions. */
export function sliderStep(endMs: number): number {
  return endMs <= 50 ? 0.5 : endMs <= 1000 ? 1 : endMs <= 10_000 ? 10 : 100;
}

/** Distance from a marked value within which a dragged thumb takes that value, as a share of the scale. */
const MAGNET = 0.025;

/** Returns the value for a dragged thumb: the marked one if it is near, or else a round one. A pixel is several ms. */
export function snapped(ms: number, endMs: number, markedMs: number | undefined): number {
  if (markedMs !== undefined && Math.abs(ms - markedMs) <= MAGNET * endMs) return markedMs;
  const stepMs = endMs <= 200 ? 1 : 5 * sliderStep(endMs);
  return Math.max(1, Math.round(ms / stepMs) * stepMs);
}
