import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { dashOf } from '../ui/colours';
import type { LiveSamples, NodeSeries } from '../../state/cluster/liveBuffers';
import { minMaxBuckets, type Point } from './bucket';

/** How far each node has committed, how fast, how far behind the foremost it is, or how long a command waits. */
export type CommitMode = 'index' | 'rate' | 'lag' | 'latency';

export const COMMIT_MODES: readonly {
  readonly value: CommitMode;
  readonly name: string;
  /** A line for each node, from its commit index. */
  readonly ofNodes: boolean;
  /** On an axis. */
  readonly label: string;
  /** Of a CSV. */
  readonly column: string;
}[] = [
  { value: 'index', name: 'index', ofNodes: true, label: 'commit index', column: 'commit_index' },
  { value: 'rate', name: 'rate', ofNodes: false, label: 'commits per second', column: 'commits_per_second' },
  { value: 'lag', name: 'lag', ofNodes: true, label: 'commit lag, entries', column: 'lag_entries' },
  {
    value: 'latency',
    name: 'latency',
    ofNodes: false,
    label: 'commit latency, ms',
    column: 'commit_latency_ms',
  },
];

export interface CommitLine {
  readonly name: string;
  /** The node that it is of; null: of the cluster. */
  readonly node: NodeId | null;
  readonly dash: readonly number[];
  /** `x` is seconds before now, ≤ 0. */
  readonly points: readonly Point[];
}

const BUCKETS = 120;

export function commitLines(
  mode: CommitMode,
  { nodes, commitsPerSecond, commitLatency }: LiveSamples,
  fromMs: number,
  nowMs: number,
): readonly CommitLine[] {
  switch (mode) {
    case 'rate':
      return [
        {
          name: 'cluster',
          node: null,
          dash: [],
          points: minMaxBuckets(commitsPerSecond, fromMs, nowMs, BUCKETS),
        },
      ];
    case 'latency':
      return [
        {
          name: 'p50',
          node: null,
          dash: [],
          points: minMaxBuckets(commitLatency.p50Ms, fromMs, nowMs, BUCKETS),
        },
        {
          name: 'p99',
          node: null,
          dash: [5, 3],
          points: minMaxBuckets(commitLatency.p99Ms, fromMs, nowMs, BUCKETS),
        },
      ];
    case 'index':
    case 'lag': {
      const lag = mode === 'lag' ? lagOf(nodes, fromMs, nowMs, BUCKETS) : null;
      return [...nodes].map(([id, { commit }]) => ({
        name: nodeLetter(id),
        node: id,
        dash: dashOf(id),
        points: lag?.get(id) ?? minMaxBuckets(commit, fromMs, nowMs, BUCKETS),
      }));
    }
  }
}

/** How many entries each node's commit index was behind the foremost, at `points` moments of [fromMs, toMs]; a gap where unknown. */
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
