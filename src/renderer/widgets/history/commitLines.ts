import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { seriesColour } from '../../../shared/figures/look';
import type { Point } from '../../../shared/figures/svg';
import type { NodeSeries, Stretch } from '../../state/cluster/section';
import type { Series } from '../../state/cluster/series';
import type { CommitMode } from '../../state/view/viewStore';
import type { TimeLine } from '../charts/timeFigure';
import { pointsOf } from './bucket';

/** Modes of the commit chart. `ofNodes` modes draw a line per node; `label` names the axis, `column` the CSV column. */
export const COMMIT_MODES = {
  index: { ofNodes: true, label: 'commit index', column: 'commit_index', leastSpan: 2 },
  rate: { ofNodes: false, label: 'commits per second', column: 'commits_per_second', leastSpan: 1 },
  lag: { ofNodes: true, label: 'commit lag, entries', column: 'lag_entries', leastSpan: 1 },
  latency: { ofNodes: false, label: 'commit latency, ms', column: 'commit_latency_ms', leastSpan: 0.1 },
} as const satisfies Record<CommitMode, object>;

/** The lines of the mode `latency`. */
export const WAIT_LINES = [
  { name: 'median', of: 'medianMs', look: {} },
  { name: 'longest wait', of: 'longestMs', look: { dash: [5, 3] } },
] as const;

const LAG_SAMPLES = 240;

function lineOf(name: string, values: Series, stretch: Stretch): TimeLine {
  return {
    kind: 'line',
    name,
    colour: 'accent',
    points: pointsOf(values, stretch),
    stepped: true,
    width: 1.5,
  };
}

/** Returns the lines of a stretch in drawing order. Their x values are seconds relative to the stretch's end. */
export function commitLines(mode: CommitMode, stretch: Stretch): readonly TimeLine[] {
  const { nodes, series } = stretch.section;
  const line = (name: string, values: Series): TimeLine => lineOf(name, values, stretch);
  if (mode === 'rate') return [line('cluster', series.commitsPerSecond)];
  if (mode === 'latency')
    return WAIT_LINES.map(({ name, of, look }) => ({ ...line(name, series[of]), ...look }));
  const lag = mode === 'lag' ? lagOf(nodes, stretch.fromMs, stretch.toMs, LAG_SAMPLES) : null;
  const ofNodes = [...nodes].map(([id, { commit }]) => ({
    ...line(nodeLetter(id), commit),
    colour: seriesColour(id - 1),
    ...(lag && { points: lag.get(id) ?? [] }),
  }));
  // The highest index covers the lines of the nodes that keep up, so that only those that lag stand out.
  return lag ? ofNodes : [...ofNodes, { ...line('highest', series.highestCommit), colour: 'ink', width: 2 }];
}

/** Returns the lines of the CSV. For latency, those include the quantiles of the last five seconds, which are not drawn. */
export function exportedLines(mode: CommitMode, stretch: Stretch): readonly TimeLine[] {
  const { p50Ms, p99Ms } = stretch.section.series;
  const quantiles = mode === 'latency' ? [lineOf('p50', p50Ms, stretch), lineOf('p99', p99Ms, stretch)] : [];
  return [...quantiles, ...commitLines(mode, stretch)];
}

/**
 * Returns each node's lag behind the highest commit index, in entries, sampled at `points` equal intervals over
 * [fromMs, toMs]. Unknown values are NaN.
 */
export function lagOf(
  nodes: ReadonlyMap<NodeId, NodeSeries>,
  fromMs: number,
  toMs: number,
  points: number,
): ReadonlyMap<NodeId, Point[]> {
  const lag = new Map<NodeId, Point[]>([...nodes.keys()].map((id) => [id, []]));
  for (let i = 0; i <= points; i++) {
    const timeMs = fromMs + ((toMs - fromMs) * i) / points;
    const values = [...nodes].map(([id, series]) => [id, series.commit.at(timeMs)] as const);
    const foremost = Math.max(...values.map(([, value]) => value ?? -Infinity));
    for (const [id, value] of values)
      lag.get(id)?.push({ x: (timeMs - toMs) / 1000, y: value === null ? NaN : foremost - value });
  }
  return lag;
}
