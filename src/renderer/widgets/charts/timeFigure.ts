import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import type { Axis } from '../../../shared/figures/axis';
import type { ChartData, Layer, LineLayer, Mark, Plot } from '../../../shared/figures/plot';
import { SHOWN_MS, type NodeSeries } from '../../state/cluster/liveBuffers';
import { rangeOf } from './bucket';

/** A line in a time-series chart. Its x values are seconds relative to the end of the axis (≤ 0). */

export type TimeLine = Layer & LineLayer;

/** A y axis whose range is derived from the plotted values. */
export interface ValueAxis extends Pick<Axis, 'label' | 'tick' | 'whole'> {
  readonly leastSpan: number;
  readonly fromZero?: boolean;
}

export const LAST_MINUTE: Axis = { label: 'time', min: -SHOWN_MS / 1000, max: 0, tick: secondsAgo };

/** Maximum number of event marks on a chart. A measurement produces several marks per second. */
const MOST_MARKS = 240;
const PADDING = 0.08;

export function timeFigure(
  x: Axis,
  { leastSpan, fromZero = false, ...y }: ValueAxis,
  lines: readonly TimeLine[],
  marks: readonly Mark[],
): Omit<Plot, 'description'> {
  const { low, high } = rangeOf(lines) ?? { low: 0, high: 1 };
  const pad = fromZero ? high * PADDING : Math.max(leastSpan / 2, (high - low) * PADDING);
  const min = fromZero ? 0 : Math.max(0, low - pad);
  return {
    height: 320,
    x,
    y: { ...y, min, max: Math.max(high + pad, min + leastSpan), ticks: 4 },
    layers: [{ kind: 'marks', points: marks, colour: 'grey' }, ...lines],
  };
}

/** Returns chart marks for the last `MOST_MARKS` events within `shownMs` that have a marker, oldest first. */
export function marksOf(events: readonly LabEvent[], nowMs: number, shownMs = SHOWN_MS): readonly Mark[] {
  const marks: Mark[] = [];
  for (let i = events.length - 1; i >= 0 && marks.length < MOST_MARKS; i--) {
    const event = events[i];
    if (event === undefined || event.atMs < nowMs - shownMs) break;
    const colour = event.kind === 'fault' ? 'warm' : event.kind === 'retune' ? 'accent' : 'grey';
    if (event.marker !== null) marks.push({ x: (event.atMs - nowMs) / 1000, label: event.marker, colour });
  }
  return marks.reverse();
}

/** Formats the `most` highest node values at `timeMs`, e.g. "42: A B C · 41: D". Empty before the first sample. */
export function valuesAt(
  nodes: ReadonlyMap<NodeId, NodeSeries>,
  which: keyof NodeSeries,
  timeMs: number,
  most = 3,
): string {
  const holders = new Map<number, NodeId[]>();
  for (const [id, series] of nodes) {
    const value = series[which].at(timeMs);
    if (value !== null) holders.set(value, [...(holders.get(value) ?? []), id]);
  }
  const groups = [...holders].sort((a, b) => b[0] - a[0]);
  const words = groups
    .slice(0, most)
    .map(([value, ids]) =>
      groups.length === 1 && ids.length > 1
        ? `${value} everywhere`
        : `${value}: ${ids.map(nodeLetter).join(' ')}`,
    );
  return words.join(' · ') + (groups.length > most ? ' …' : '');
}

/** Formats a relative time in seconds as "−23.4 s", "−30 s" or "now". */
export function secondsAgo(x: number): string {
  return x === 0 ? 'now' : `−${Number(Math.abs(x).toFixed(1))} s`;
}

export function timeData(column: string, lines: readonly TimeLine[]): ChartData {
  return {
    columns: { line: String, relative_time_s: secondsAgo, [column]: String },
    rows: lines.flatMap(({ name = '', points }) =>
      points.map(({ x, y }) => [name, x, Number.isNaN(y) ? null : y]),
    ),
  };
}
