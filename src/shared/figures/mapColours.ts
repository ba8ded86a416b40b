export type ColourPair = readonly [light: string, dark: string];

/** The name of a colour on the heat map scale, numbered from the low end. */
export type MapColour = `map${number}`;

/** Nine stops of the heat map scale, evenly spaced in OKLab, from low to high in the light theme. */
const MAP_STOPS = [
  '#f4f5d2',
  '#bbe6ad',
  '#74d3a9',
  '#32bab4',
  '#2799b7',
  '#287ab6',
  '#3855a6',
  '#363682',
  '#282353',
] as const;
/** Number of steps in the heat map colour scale, enough to look continuous. */
export const STEPS = 40;

/** Returns the heat map colour at a scale position from 0 (low) to 1 (high). */
export function mapColour(place: number): MapColour {
  return `map${Math.round(Math.min(1, Math.max(0, place)) * STEPS)}`;
}

/** Returns a text colour that is legible on the heat map colour at a scale position from 0 to 1. */
export function inkOnMap(place: number): 'onLow' | 'onMiddle' | 'onHigh' {
  return place < 3 / 8 ? 'onLow' : place > 5 / 8 ? 'onHigh' : 'onMiddle';
}

/** The heat map colours by name. The dark theme reverses the scale, so that low values blend into either background. */
export const MAP_COLOURS: readonly (readonly [MapColour, ColourPair])[] = Array.from(
  { length: STEPS + 1 },
  (_, i) => [`map${i}`, [colourAt(i / STEPS), colourAt(1 - i / STEPS)]],
);

function colourAt(place: number): string {
  const at = place * (MAP_STOPS.length - 1);
  const below = Math.min(MAP_STOPS.length - 2, Math.floor(at));
  const share = at - below;
  const [low, high] = [channelsOf(MAP_STOPS[below]), channelsOf(MAP_STOPS[below + 1])];
  // Interpolate in approximately linear light. The stops are close enough that the result looks even.
  const mixed = low.map((value, i) => Math.sqrt((1 - share) * value ** 2 + share * (high[i] ?? 0) ** 2));
  return `#${mixed.map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

function channelsOf(colour = '#000000'): number[] {
  return [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
}
