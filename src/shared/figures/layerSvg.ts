import { dotSvg } from './dots';
import { ink } from './look';
import { LINE_PX, OPACITY, type Bounds, type Layer } from './plot';
import { element, pathThrough, type Point, type SvgElement } from './svg';
import { text } from './text';

/** The plot area and its scales, px. */
export interface Frame {
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly x: (value: number) => number;
  readonly y: (value: number) => number;
}

const BAR_GAP_PX = 1;
const WHISKER_PX = 4;
/** A vertical marker within this distance of the right edge gets its label on the left, px. */
const LABEL_PX = 60;

export function layerSvg(layer: Layer, { x, y, top, right, bottom }: Frame): SvgElement[] {
  const place = (point: Point): Point => ({ x: x(point.x), y: y(point.y) });
  const paint = ink(layer.colour);
  const stroke = (points: readonly Point[], look: SvgElement['attributes'] = {}) =>
    element('path', { d: pathThrough(points, layer.stepped), fill: 'none', stroke: paint, ...look });
  switch (layer.kind) {
    case 'bars':
      return layer.points
        .filter((bar) => bar.y > 0)
        .map((bar) => {
          const width = Math.max(0.5, x(layer.barWidth) - x(0) - BAR_GAP_PX);
          const box = { x: x(bar.x) - width / 2, y: y(bar.y), width, height: bottom - y(bar.y) };
          return element('rect', { ...box, fill: paint, 'fill-opacity': OPACITY.bars });
        });
    case 'line': {
      const points = layer.points.map((point) => ({ x: x(point.x), y: y(point.y) - (layer.asidePx ?? 0) }));
      const look = { 'stroke-width': layer.width ?? LINE_PX, 'stroke-dasharray': layer.dash?.join(' ') };
      return [stroke(points, { ...look, 'stroke-linejoin': 'round' })];
    }
    case 'band': {
      const d = `${pathThrough(outline(layer.points, layer.stepped).map(place))}Z`;
      return [element('path', { d, fill: paint, 'fill-opacity': OPACITY.band })];
    }
    case 'dots':
      return layer.points.map((point) => dotSvg(place(point), layer));
    case 'spans':
      return layer.points.map((span) =>
        stroke(
          [span.low, span.high].map((end) => place({ x: end, y: span.y })),
          { 'stroke-width': layer.width, 'stroke-opacity': layer.opacity },
        ),
      );
    case 'whiskers':
      return layer.points.map((whisker) => {
        const [at, low, high] = [x(whisker.x), y(whisker.low), y(whisker.high)].map((px) => px.toFixed(1));
        const cap = `m${-WHISKER_PX} 0h${2 * WHISKER_PX}`;
        return element('path', { d: `M${at} ${high}V${low}${cap}M${at} ${high}${cap}`, stroke: paint });
      });
    case 'marks':
      return layer.points.flatMap(({ x: value, label, colour = layer.colour }) => {
        const at = x(value);
        const isAtEdge = at > right - LABEL_PX;
        return [
          element('path', { d: `M${at} ${top}V${bottom}`, stroke: ink(colour), 'stroke-dasharray': '2 3' }),
          text(label, at + (isAtEdge ? -4 : 4), top + 9, { size: 10, ...(isAtEdge && { anchor: 'end' }) }),
        ];
      });
  }
}

/** Returns a band's polygon: forward along the upper edge, then back along the lower edge. */
function outline(band: readonly Bounds[], stepped = false): Point[] {
  const edge = (side: 'low' | 'high') =>
    band.flatMap((bounds, i) => {
      const until = stepped ? band[i + 1]?.x : undefined;
      return (until === undefined ? [bounds.x] : [bounds.x, until]).map((x) => ({ x, y: bounds[side] }));
    });
  return [...edge('high'), ...edge('low').reverse()];
}
