import type { CellReading } from '../../../shared/sweep/readings';
import { placeOf, type Scale } from '../../../shared/figures/mapScale';
import { inkOnMap, MAP_STOPS } from '../../../shared/figures/mapColours';

/** How one cell of a map is drawn. */
export interface CellLook {
  /** Null: hatched, as nothing is known. */
  readonly colour: string | null;
  /** Crossed out: nothing will be known. */
  readonly failed: boolean;
  readonly ink: string;
  readonly short: string;
  readonly words: string;
  /** Null where there is none; else whether it is beyond chance. */
  readonly knee: boolean | null;
}

export function cellLook(reading: CellReading | null, scale: Scale, knee: boolean | null): CellLook {
  const value = reading?.value ?? null;
  const place = value === null ? null : placeOf(scale, value);
  return {
    colour: place === null ? null : colourAt(place),
    failed: reading?.failed ?? false,
    ink: place !== null ? inkAt(place) : reading?.failed ? 'var(--bad)' : 'var(--text-faint)',
    short: reading?.short ?? '',
    words: reading?.words ?? '',
    knee,
  };
}

/** How many stops the scale has in tokens.css: `--scale-0` to `--scale-8`. */
export const SCALE_STOPS = MAP_STOPS.length;

/** The colour at a place of the scale, as CSS: between two stops it is mixed in OKLab, where they lie evenly. */
export function colourAt(place: number): string {
  const at = Math.min(1, Math.max(0, place)) * (SCALE_STOPS - 1);
  const below = Math.min(SCALE_STOPS - 2, Math.floor(at));
  const share = Math.round((at - below) * 1000) / 10;
  return `color-mix(in oklab, var(--scale-${below}) ${Number((100 - share).toFixed(1))}%, var(--scale-${below + 1}))`;
}

const INK = { onLow: 'low', onMiddle: 'middle', onHigh: 'high' } as const;

/** The ink that can be read on the colour at a place, as CSS. */
export function inkAt(place: number): string {
  return `var(--scale-ink-${INK[inkOnMap(place)]})`;
}
