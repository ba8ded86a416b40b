import { ink, type ColourName } from './look';
import { element, type Point, type SvgElement } from './svg';

/** Marker shapes, which help to tell series apart without relying on colour. */
export type DotShape = 'dot' | 'triangle' | 'cross' | 'square' | 'diamond' | 'plus' | 'star';

export interface DotLook {
  readonly shape: DotShape;
  readonly colour: ColourName;
  /** Whether the marker is drawn as an outline filled with the background colour. */
  readonly hollow?: boolean;
  /** Radius, px. */
  readonly size?: number;
  readonly opacity?: number;
}

export const DOT_PX = 3.4;

export function dotSvg(
  { x, y }: Point,
  { shape, colour, hollow = false, size: r = DOT_PX, opacity }: DotLook,
): SvgElement {
  const paint = ink(colour);
  const body = hollow
    ? { fill: ink('paper'), stroke: paint, 'stroke-width': 1.4 }
    : { fill: paint, 'fill-opacity': opacity };
  const strokes = { stroke: paint, 'stroke-width': 1.4 };
  const at = (dx: number, dy: number) => `${(x + dx * r).toFixed(1)} ${(y + dy * r).toFixed(1)}`;
  switch (shape) {
    case 'dot':
      return element('circle', { cx: x, cy: y, r, ...body });
    case 'triangle':
      return element('path', { d: `M${at(0, -1.1)}L${at(1, 0.74)}L${at(-1, 0.74)}Z`, ...body });
    case 'square':
      return element('path', { d: `M${at(-1, -1)}L${at(1, -1)}L${at(1, 1)}L${at(-1, 1)}Z`, ...body });
    case 'diamond':
      return element('path', { d: `M${at(0, -1)}L${at(1, 0)}L${at(0, 1)}L${at(-1, 0)}Z`, ...body });
    case 'cross':
      return element('path', { d: `M${at(-1, -1)}L${at(1, 1)}M${at(-1, 1)}L${at(1, -1)}`, ...strokes });
    case 'plus':
      return element('path', { d: `M${at(-1, 0)}L${at(1, 0)}M${at(0, -1)}L${at(0, 1)}`, ...strokes });
    case 'star':
      return element('path', {
        d: `M${at(-1, 0)}L${at(1, 0)}M${at(0, -1)}L${at(0, 1)}M${at(-0.7, -0.7)}L${at(0.7, 0.7)}M${at(-0.7, 0.7)}L${at(0.7, -0.7)}`,
        ...strokes,
      });
  }
}
