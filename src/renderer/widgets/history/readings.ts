import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { count, duration, UNKNOWN } from '../../basics/format';
import type { NodeSeries, Section } from '../../state/cluster/section';
import type { CommitMode } from '../../state/view/viewStore';
import type { Band } from '../../state/cluster/bands';
import { WAIT_LINES } from './commitLines';
import type { Episode } from './scene';

/** Returns a node's band at a time, or undefined if the node was no member then. */
export function bandAt({ bands }: Episode, node: NodeId, atMs: number): Band | undefined {
  return bands.findLast((band) => band.node === node && band.fromMs <= atMs && band.toMs >= atMs);
}

/** Formats what the commit panel shows at a time. */
export function commitsAt({ nodes, series }: Section, mode: CommitMode, atMs: number): string {
  switch (mode) {
    case 'index':
      return valuesAt(nodes, 'commit', atMs) || UNKNOWN;
    case 'lag': {
      const indexes = [...nodes.values()].flatMap(({ commit }) => commit.at(atMs) ?? []);
      return indexes.length === 0 ? UNKNOWN : `at most ${count(Math.max(...indexes) - Math.min(...indexes))}`;
    }
    case 'rate': {
      const rate = series.commitsPerSecond.at(atMs);
      return rate === null ? UNKNOWN : count(rate);
    }
    case 'latency':
      return WAIT_LINES.map(({ name, of }) => `${name} ${duration(series[of].at(atMs))}`).join(', ');
  }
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
