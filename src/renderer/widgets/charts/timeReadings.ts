import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import type { ChartPoints } from '../../state/export/chartFile';
import { SHOWN_MS, type NodeSeries } from '../../state/cluster/liveBuffers';
import type { Point } from './bucket';

/** "42: A B C · 41: D": who had which value at a time, highest first; empty before the first sample. */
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

/** "−23.4 s", for a place on the shared axis. */
export function secondsAgo(x: number): string {
  return x === 0 ? 'now' : `−${Math.abs(x).toFixed(1)} s`;
}

/** The moments that a table of the last minute has, in seconds before now. */
export const TABLE_SECONDS: readonly number[] = Array.from({ length: SHOWN_MS / 5000 + 1 }, (_, i) => -i * 5);

/** The lines of the last minute; 0 s is now, and a gap has no value. */
export function timePoints(
  column: string,
  lines: readonly { readonly name: string; readonly points: readonly Point[] }[],
): ChartPoints {
  return {
    columns: ['line', 'relative_time_s', column],
    rows: lines.flatMap(({ name, points }) =>
      points.map(({ x, y }) => [name, x, Number.isNaN(y) ? null : y]),
    ),
  };
}
