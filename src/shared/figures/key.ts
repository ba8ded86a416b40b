import { layerSvg } from './layerSvg';
import type { Layer, Plot } from './plot';
import { shifted, type SvgElement } from './svg';
import { CHARACTER_PX, linesOf, text } from './text';

export interface KeyEntry {
  readonly name: string;
  /** The entry's sample graphic, drawn within the size `SWATCH`. */
  readonly swatch: readonly SvgElement[];
}

export const SWATCH = { width: 20, height: 10 } as const;
export const ROW_PX = 18;
const GAP_PX = 16;
/** Distance from the start of an entry to its name. */
const NAME_PX = SWATCH.width + 6;

/** Builds a plot's legend, with one entry per distinct name among the non-empty layers. */
export function keyOf({ layers }: Plot): KeyEntry[] {
  const names = new Set(layers.flatMap(({ name, points }) => (points.length === 0 ? [] : (name ?? []))));
  return [...names].map((name) => ({
    name,
    swatch: swatchOf(layers.filter((layer) => layer.name === name)),
  }));
}

export function swatchOf(layers: readonly Layer[]): SvgElement[] {
  const { width, height } = SWATCH;
  const scales = { x: (x: number) => x * width, y: (y: number) => (1 - y) * height };
  return layers.flatMap((layer) =>
    layerSvg(sampleOf(layer), { ...scales, top: 0, bottom: height, right: 0 }),
  );
}

function sampleOf(layer: Layer): Layer {
  const whole = { low: 0, high: 1 };
  switch (layer.kind) {
    case 'line':
      return { ...layer, asidePx: 0, points: [0, 1].map((x) => ({ x, y: 0.5 })) };
    case 'bars':
      return { ...layer, barWidth: 0.6, points: [{ x: 0.5, y: 1 }] };
    case 'band':
      return { ...layer, points: [0, 1].map((x) => ({ x, ...whole })) };
    case 'whiskers':
      return { ...layer, points: [] };
    case 'dots':
      return { ...layer, size: Math.min(4, layer.size ?? 4), points: [{ x: 0.5, y: 0.5 }] };
    case 'spans':
      return { ...layer, width: Math.min(layer.width, SWATCH.height), points: [{ y: 0.5, ...whole }] };
    case 'marks':
      return { ...layer, points: [{ x: 0.5, label: '' }] };
  }
}

export function keySvg(
  key: readonly KeyEntry[],
  widthPx: number,
): { readonly height: number; readonly body: readonly SvgElement[] } {
  let [x, rows] = [Infinity, 0];
  const body = key.map((entry) => {
    const lines = linesOf(entry.name, (widthPx - NAME_PX) / CHARACTER_PX);
    const width = lines.length > 1 ? Infinity : NAME_PX + entry.name.length * CHARACTER_PX;
    if (x + width > widthPx) [x, rows] = [0, rows + 1];
    const name = lines.map((line, at) => text(line, NAME_PX, 9 + at * ROW_PX));
    const placed = shifted(x, (rows - 1) * ROW_PX, [...entry.swatch, ...name]);
    [x, rows] = [x + width + GAP_PX, rows + lines.length - 1];
    return placed;
  });
  return { height: rows * ROW_PX, body };
}
