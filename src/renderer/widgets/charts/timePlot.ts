import { ref } from 'vue';
import { scaleOf, ticksOf, type Axis } from '../../../shared/figures/axis';
import type { Mark, Plot } from '../../../shared/figures/plot';
import { paint, type Colours } from '../ui/colours';
import type { Size } from '../ui/useSize';
import type { TimeLine } from './timeFigure';

/** Pointer position on the shared time axis, in seconds relative to its end (≤ 0), or null if no chart is hovered. */
export const timeCursor = ref<number | null>(null);

/** Bounds of the plot area on the canvas, px. */
export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const MARGIN_PX = 4;
const LABEL_GAP_PX = 5;
const FONT_PX = 10;
/** Height reserved below the plot for the time labels. */
const SECONDS_PX = 18;
/** Minimum width per x-axis label. */
const TICK_PX = 50;
/** Height reserved above the plot for the labels of event marks. */
const MARKS_PX = 12;
/** Number of event marks at or above which unlabelled marks are drawn as short strokes at the bottom. */
const CROWD = 14;
const STROKE_PX = 5;
const LINE_PX = 1.6;

/**
 * Draws the lines and marks of a time-series plot, and returns the plot area. Bypasses Chart.js, which at each move
 * of the cursor would spend most of its time laying out unchanged axes.
 */
export function drawTimePlot(
  context: CanvasRenderingContext2D,
  size: Size,
  plot: Pick<Plot, 'x' | 'y' | 'layers'>,
  cursor: number | null,
  colours: Colours,
): Area {
  const ratio = window.devicePixelRatio;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  context.font = `${FONT_PX}px ${colours.font}`;
  context.setLineDash([]);
  const marks = plot.layers.flatMap((layer) => (layer.kind === 'marks' ? layer.points : []));
  const ticks = ticksOf(plot.y).map((value) => ({ value, label: plot.y.tick(value) }));
  const widest = Math.max(0, ...ticks.map(({ label }) => context.measureText(label).width));
  const area = {
    left: Math.ceil(widest) + LABEL_GAP_PX,
    right: size.width - MARGIN_PX,
    top: marks.length === 0 ? MARGIN_PX : MARKS_PX,
    bottom: size.height - SECONDS_PX,
  };
  const x = scaleOf(plot.x, area.left, area.right);
  const y = scaleOf(plot.y, area.bottom, area.top);

  context.fillStyle = colours.faint;
  context.strokeStyle = colours.line;
  context.lineWidth = 1;
  context.textAlign = 'right';
  context.textBaseline = 'middle';
  context.beginPath();
  for (const { value, label } of ticks) {
    const px = Math.round(y(value)) + 0.5;
    context.moveTo(area.left, px);
    context.lineTo(area.right, px);
    context.fillText(label, area.left - LABEL_GAP_PX, px);
  }
  context.stroke();
  context.textBaseline = 'top';
  drawTimes(context, area, x, plot.x);

  drawMarks(context, area, x, marks, cursor, colours);
  context.save();
  context.beginPath();
  context.rect(area.left, area.top - LINE_PX, area.right - area.left, area.bottom - area.top + 2 * LINE_PX);
  context.clip();
  context.lineWidth = LINE_PX;
  context.lineJoin = 'round';
  for (const line of plot.layers) if (line.kind === 'line') drawLine(context, line, x, y, colours);
  context.restore();
  return area;
}

/** Draws one line of a time-series plot, leaving a gap at each NaN point. */
function drawLine(
  context: CanvasRenderingContext2D,
  { points, colour, dash = [], stepped = false }: TimeLine,
  x: (seconds: number) => number,
  y: (value: number) => number,
  colours: Colours,
): void {
  context.beginPath();
  let before: number | null = null;
  for (const point of points) {
    const px = x(point.x);
    const py = Number.isNaN(point.y) ? null : y(point.y);
    if (before !== null && stepped && py !== before) context.lineTo(px, before);
    if (py !== null && before === null) context.moveTo(px, py);
    else if (py !== null) context.lineTo(px, py);
    before = py;
  }
  context.strokeStyle = paint(colours, colour);
  context.setLineDash([...dash]);
  context.stroke();
}

/** Draws the time labels, newest first. Labels at an edge are shifted inward, and overlapping labels are skipped. */
function drawTimes(
  context: CanvasRenderingContext2D,
  area: Area,
  x: (seconds: number) => number,
  axis: Axis,
): void {
  context.textAlign = 'left';
  let freePx = Infinity;
  for (const value of ticksOf({ ...axis, ticks: (area.right - area.left) / TICK_PX }).toReversed()) {
    const label = axis.tick(value);
    const { width } = context.measureText(label);
    const left = Math.max(0, Math.min(x(value) - width / 2, area.right - width));
    if (left + width > freePx) continue;
    context.fillText(label, left, area.bottom + LABEL_GAP_PX);
    freePx = left - LABEL_GAP_PX;
  }
}

/**
 * Selects the marks whose labels fit without overlap, newest first. On a crowded chart, only isolated marks are
 * labelled: at one crash per second, each new label would otherwise change all the others.
 */
export function labelled(
  marks: readonly Mark[],
  toPixel: (x: number) => number,
  widthOf: (label: string) => number,
  right: number,
): ReadonlySet<Mark> {
  const chosen = new Set<Mark>();
  let free = right;
  for (const mark of [...marks].reverse()) {
    const x = toPixel(mark.x) + 3;
    const limit = free;
    if (marks.length >= CROWD) free = toPixel(mark.x) - 4;
    if (x + widthOf(mark.label) > limit) continue;
    chosen.add(mark);
    free = toPixel(mark.x) - 4;
  }
  return chosen;
}

/** Draws the event marks and, if set, the shared cursor as vertical lines on a time-series chart. */
function drawMarks(
  context: CanvasRenderingContext2D,
  area: Area,
  toPixel: (x: number) => number,
  marks: readonly Mark[],
  cursor: number | null,
  colours: Colours,
): void {
  context.textAlign = 'left';
  context.textBaseline = 'top';
  const named = labelled(marks, toPixel, (label) => context.measureText(label).width, area.right + 2);
  for (const mark of marks) {
    const px = Math.round(toPixel(mark.x)) + 0.5;
    const { colour = 'grey' } = mark;
    const short = marks.length >= CROWD && !named.has(mark);
    context.strokeStyle = paint(colours, colour, named.has(mark) ? 0.75 : 0.45);
    context.setLineDash(short ? [] : [2, 3]);
    upright(context, px, short ? area.bottom - STROKE_PX : named.has(mark) ? 0 : area.top, area.bottom);
    if (!named.has(mark)) continue;
    context.fillStyle = paint(colours, colour);
    context.fillText(mark.label, px + 3, 0);
  }
  context.setLineDash([]);
  if (cursor === null) return;
  context.strokeStyle = colours.soft;
  upright(context, Math.round(toPixel(cursor)) + 0.5, area.top, area.bottom);
}

function upright(context: CanvasRenderingContext2D, x: number, top: number, bottom: number): void {
  context.beginPath();
  context.moveTo(x, top);
  context.lineTo(x, bottom);
  context.stroke();
}
