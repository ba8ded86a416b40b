import { scaleOf, ticksOf } from './axis';
import { DOT_PX } from './dots';
import { keyOf, keySvg, ROW_PX } from './key';
import { layerSvg } from './layerSvg';
import { ink, type ColourName } from './look';
import type { Layer, Plot } from './plot';
import { element, shifted, type Drawing, type SvgElement } from './svg';
import { CHARACTER_PX, LINE_HEIGHT_PX, text, tickLines } from './text';

const EDGES = { left: 58, right: 18, rightAxis: 54, top: 10, bottom: 44 } as const;
/** Width reserved for the y-axis title, including its padding. */
const LABEL_PX = 30;
/** Margin by which the clip area exceeds the plot's top and sides, so that strokes on an edge are not cut off. */
const OVERHANG_PX = 5;

/** Renders a plot with its legend above it. A legend of several rows makes the drawing taller. */
export function plotSvg(plot: Plot, width: number): Drawing {
  const { x: xAxis, y: yAxis, right: rightAxis, layers } = plot;
  const longest = Math.max(
    0,
    ...ticksOf(yAxis).flatMap((value) => tickLines(yAxis.tick(value)).map(({ length }) => length)),
  );
  const left = Math.max(EDGES.left, LABEL_PX + longest * CHARACTER_PX);
  const key = keySvg(keyOf(plot), width - left);
  const height = plot.height + Math.max(0, key.height - ROW_PX);
  const [top, bottom] = [EDGES.top + key.height, height - EDGES.bottom];
  const right = width - (rightAxis === undefined ? EDGES.right : EDGES.rightAxis);
  const x = scaleOf(xAxis, left, right);
  const [y, yRight] = [scaleOf(yAxis, bottom, top), scaleOf(rightAxis ?? yAxis, bottom, top)];
  const rule = (d: string, colour: ColourName) => element('path', { d, stroke: ink(colour) });
  const label = { anchor: 'middle', colour: 'ink' } as const;
  const drawn = layers
    .filter(({ points }) => points.length > 0)
    .map((layer) => {
      const content = layerSvg(layer, { top, right, bottom, x, y: layer.onRight === true ? yRight : y });
      const { around, below } = overhangOf(layer);
      return clipped(content, left - around, top - around, right + around, bottom + below);
    });
  const beneath = plot.beneath && plotSvg(plot.beneath, width);
  const body = [
    shifted(left, EDGES.top - 2, key.body),
    ...ticksOf(yAxis).flatMap((value) => [
      rule(`M${left} ${y(value)}H${right}`, 'line'),
      ...tickLines(yAxis.tick(value)).map((line, at, { length }) =>
        text(line, left - 8, y(value) + 4 + (at - (length - 1) / 2) * LINE_HEIGHT_PX, { anchor: 'end' }),
      ),
    ]),
    rule(`M${left} ${bottom}H${right}`, 'axis'),
    ...ticksOf(xAxis).flatMap((value) => [
      rule(`M${x(value)} ${bottom}v4`, 'axis'),
      text(xAxis.tick(value), x(value), bottom + 17, { anchor: 'middle' }),
    ]),
    ...drawn,
    text(xAxis.label, (left + right) / 2, bottom + 36, label),
    text(yAxis.label, 13, (top + bottom) / 2, { ...label, upright: true }),
    ...(rightAxis === undefined
      ? []
      : [
          ...ticksOf(rightAxis).map((value) => text(rightAxis.tick(value), right + 8, yRight(value) + 4)),
          text(rightAxis.label, right + 48, (top + bottom) / 2, { ...label, upright: true }),
        ]),
    shifted(0, height, beneath?.body ?? []),
  ];
  return { width, height: height + (beneath?.height ?? 0), body };
}

/** Returns how far a layer may exceed the plot area, px. A marker on an axis needs its radius and its outline. */
function overhangOf(layer: Layer): { around: number; below: number } {
  if (layer.kind !== 'dots') return { around: OVERHANG_PX, below: 1 };
  const reach = Math.ceil(layer.size ?? DOT_PX) + 2;
  return { around: reach, below: reach };
}

/** Clips content to an area with a nested `svg`. A clipPath would need an id, which could collide on a page. */
function clipped(
  content: SvgElement[],
  left: number,
  top: number,
  right: number,
  bottom: number,
): SvgElement {
  const [width, height] = [right - left, bottom - top];
  return element(
    'svg',
    { x: left, y: top, width, height, viewBox: `${left} ${top} ${width} ${height}` },
    content,
  );
}
