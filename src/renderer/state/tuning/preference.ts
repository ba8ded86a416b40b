import { nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import { withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings, TimeoutRange } from '../../../shared/cluster/settings';
import { siteLosses } from '../../../shared/delays/siteLoss';

/** Returns settings in which one node has this range. A range equal to the cluster's is no range of its own. */
export function withRangeOfNode(
  settings: ClusterSettings,
  node: NodeId,
  range: TimeoutRange,
): ClusterSettings {
  const others = (settings.nodeTimeouts ?? []).filter((own) => own.node !== node);
  const isUsual =
    range.minMs === settings.electionTimeoutMinMs && range.maxMs === settings.electionTimeoutMaxMs;
  return withNodeTimeouts(settings, isUsual ? others : [...others, { node, range }]);
}

interface Preference {
  readonly name: string;
  readonly nodes: readonly NodeId[];
}

/**
 * Lists whom a cluster can prefer: nobody, then each site with some of its nodes, then each node.
 *
 * @param idOf returns the live ID whose letter names a node
 */
export function preferencesOf(
  settings: ClusterSettings,
  idOf = (node: NodeId): NodeId => node,
): Preference[] {
  const letterOf = (node: NodeId): string => nodeLetter(idOf(node));
  const sites = siteLosses(settings).filter(({ nodes }) => nodes.length < settings.nodes);
  const isAlone = (node: NodeId): boolean => sites.some(({ nodes }) => nodes.join() === String(node));
  return [
    { name: 'no node', nodes: [] },
    ...sites.map(({ site, nodes }) => ({ name: `${site} (${nodes.map(letterOf).join(', ')})`, nodes })),
    ...serverIds(settings.nodes)
      .filter((node) => !isAlone(node))
      .map((node) => ({ name: `node ${letterOf(node)}`, nodes: [node] })),
  ];
}
