import { multiplesOf, niceStep } from '../../../shared/basics/histogram';

export interface Viewport {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Shortest visible range when zoomed in, ms. Timestamps are not precise enough for more. */
const CLOSEST_MS = 0.05;

/** Scales the viewport's length by `factor` (below 1 zooms in), keeping `aroundMs` at the same screen position. */
export function zoomed(view: Viewport, factor: number, aroundMs: number, all: Viewport): Viewport {
  const length = view.toMs - view.fromMs;
  const wanted = Math.min(all.toMs - all.fromMs, Math.max(CLOSEST_MS, length * factor));
  const share = (aroundMs - view.fromMs) / length;
  return within({ fromMs: aroundMs - share * wanted, toMs: aroundMs + (1 - share) * wanted }, all);
}

export function panned(view: Viewport, byMs: number, all: Viewport): Viewport {
  return within({ fromMs: view.fromMs + byMs, toMs: view.toMs + byMs }, all);
}

/** Shifts `view` to lie inside `all`, shortening it only if it is longer than `all`. */
export function within(view: Viewport, all: Viewport): Viewport {
  const length = Math.min(view.toMs - view.fromMs, all.toMs - all.fromMs);
  const fromMs = Math.min(Math.max(view.fromMs, all.fromMs), all.toMs - length);
  return { fromMs, toMs: fromMs + length };
}

/** Returns about `wanted` round tick times within the viewport. */
export function ticksOf({ fromMs, toMs }: Viewport, wanted: number): readonly number[] {
  return multiplesOf(niceStep((toMs - fromMs) / Math.max(1, wanted)), fromMs, toMs);
}

/** Formats a tick value in ms with enough decimals to distinguish it from the adjacent ticks. */
export function tickWords(ms: number, ticks: readonly number[]): string {
  const step = (ticks[1] ?? 1) - (ticks[0] ?? 0);
  const decimals = Math.max(0, Math.ceil(-Math.log10(step) - 1e-9));
  return ms.toFixed(Number.isFinite(decimals) ? Math.min(3, decimals) : 0);
}
