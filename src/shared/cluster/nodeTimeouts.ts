import { rangeInWords } from '../basics/format';
import { nodeLetter, serverIds, type NodeId } from '../basics/ids';
import type { ClusterSettings, NodeTimeout, TimeoutRange } from './settings';

/** This file reads and writes ranges per node, with which a cluster prefers some nodes as its leader. */

export type Ranges = Pick<
  ClusterSettings,
  'nodes' | 'electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'nodeTimeouts'
>;

export const NO_RECOMMENDATION =
  'No range is recommended for a cluster with ranges per node, because they express whom you want to lead.';

export function hasNodeTimeouts({ nodeTimeouts }: Pick<Ranges, 'nodeTimeouts'>): boolean {
  return (nodeTimeouts?.length ?? 0) > 0;
}

/** Returns settings with exactly these ranges per node, in node order and without those of nodes that do not exist. */
export function withNodeTimeouts<T extends Ranges>(settings: T, wanted: readonly NodeTimeout[]): T {
  const own = wanted.filter(({ node }) => node <= settings.nodes).sort((a, b) => a.node - b.node);
  const changed = { ...settings, nodeTimeouts: own };
  if (own.length === 0) Reflect.deleteProperty(changed, 'nodeTimeouts');
  return changed;
}

export function rangeOfNode(settings: Ranges, node: NodeId): TimeoutRange {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, nodeTimeouts } = settings;
  return nodeTimeouts?.find((own) => own.node === node)?.range ?? { minMs, maxMs };
}

/** Returns the range with the lowest minimum, which decides how long a leader may be silent. */
export function shortestRange(settings: Ranges): TimeoutRange {
  return serverIds(settings.nodes)
    .map((node) => rangeOfNode(settings, node))
    .reduce((a, b) => ((b.minMs - a.minMs || b.maxMs - a.maxMs) < 0 ? b : a));
}

/** Returns the nodes whose timeouts are the shortest on average, or none if that holds for every node. */
export function preferredNodes(settings: Ranges): NodeId[] {
  const meanOf = (node: NodeId): number => {
    const { minMs, maxMs } = rangeOfNode(settings, node);
    return (minMs + maxMs) / 2;
  };
  const all = serverIds(settings.nodes);
  const shortestMs = Math.min(...all.map(meanOf));
  const nodes = all.filter((node) => meanOf(node) === shortestMs);
  return nodes.length === all.length ? [] : nodes;
}

/** Returns the highest maximum timeout of any node, as a follower or as a candidate, ms. */
export function longestTimeoutMs(settings: Ranges, candidateTimeout: TimeoutRange | null = null): number {
  const maximumsMs = serverIds(settings.nodes).map((node) => rangeOfNode(settings, node).maxMs);
  return Math.max(...maximumsMs, candidateTimeout?.maxMs ?? 0);
}

/** Returns the settings of a cluster in which every node has the lowest minimum and the lowest maximum. */
export function atShortestRange<T extends Ranges>(settings: T): T {
  const { minMs } = shortestRange(settings);
  const maxMs = Math.min(...serverIds(settings.nodes).map((node) => rangeOfNode(settings, node).maxMs));
  return withNodeTimeouts({ ...settings, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs }, []);
}

/** Formats ranges per node, naming nodes with the same range together: `A, B 150–300 ms; E 600–900 ms`. */
export function nodeTimeoutsInShort(own: readonly NodeTimeout[]): string {
  return [...Map.groupBy(own, ({ range }) => rangeInWords(range))]
    .map(([range, alike]) => `${alike.map(({ node }) => nodeLetter(node)).join(', ')} ${range}`)
    .join('; ');
}

/** Formats each node's range as a value of `--node-timeout`: `A=150-300`. */
export function nodeTimeoutWords(own: readonly NodeTimeout[]): string[] {
  return own.map(({ node, range }) => `${nodeLetter(node)}=${range.minMs}-${range.maxMs}`);
}
