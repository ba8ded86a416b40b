import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { seriesLook } from '../../../shared/figures/look';
import type { Point } from '../../../shared/figures/svg';
import type { LiveSamples, NodeSeries } from '../../state/cluster/liveBuffers';
import type { Series } from '../../state/cluster/series';
import type { CommitMode } from '../../state/view/viewStore';
import { minMaxBuckets } from './bucket';
import type { TimeLine } from './timeFigure';

/** Modes of the commit chart. `ofNodes` modes draw a line per node; `label` names the axis, `column` the CSV column. */
export const COMMIT_MODES = {
  index: { ofNodes: true, label: 'commit index', column: 'commit_index', leastSpan: 2 },
  rate: { ofNodes: false, label: 'commits per second', column: 'commits_per_second', leastSpan: 1 },
  lag: { ofNodes: true, label: 'commit lag, entries', column: 'lag_entries', leastSpan: 1 },
  latency: { ofNodes: false, label: 'commit latency, ms', column: 'commit_latency_ms', leastSpan: 0.1 },
} as const satisfies Record<CommitMode, object>;

const BUCKETS = 120;

export function commitLines(
  mode: CommitMode,
  { nodes, commitsPerSecond, commitLatency }: LiveSamples,
  fromMs: number,
  nowMs: number,
): readonly TimeLine[] {
  const line = (name: string, series: Series): TimeLine => ({
    kind: 'line',
    name,
    colour: 'accent',
    points: minMaxBuckets(series, fromMs, nowMs, BUCKETS),
  });
  if (mode === 'rate') return [{ ...line('cluster', commitsPerSecond), filled: true }];
  if (mode === 'latency')
    return [line('p50', commitLatency.p50Ms), { ...line('p99', commitLatency.p99Ms), dash: [5, 3] }];
  const lag = mode === 'lag' ? lagOf(nodes, fromMs, nowMs, BUCKETS) : null;
  return [...nodes].map(([id, { commit }]) => ({
    ...line(nodeLetter(id), commit),
    ...seriesLook(id - 1),
    ...(lag && { points: lag.get(id) ?? [] }),
  }));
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
