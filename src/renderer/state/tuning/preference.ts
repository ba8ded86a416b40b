import { nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import {
  hasNodeTimeouts,
  rangeOfNode,
  shortestRange,
  withNodeTimeouts,
} from '../../../shared/cluster/nodeTimeouts';
import {
  MAX_TIMEOUT_MS,
  usualHeartbeatMs,
  type ClusterSettings,
  type TimeoutRange,
} from '../../../shared/cluster/settings';
import { slowestLink } from '../../../shared/delays/places';
import { siteLosses } from '../../../shared/delays/siteLoss';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import { voteRoundTripMs } from '../../../shared/results/rangeRule';

/** This file proposes ranges per node with which a cluster prefers some of its nodes as leader. */

/** A preferred range ends at this multiple of its minimum. Few nodes share it, so it needs little width. */
const PREFERRED_REACH = 1.5;

function roundedUp(ms: number): number {
  const stepMs = ms <= 20 ? 1 : ms <= 100 ? 10 : 50;
  return Math.min(MAX_TIMEOUT_MS, stepMs * Math.ceil(ms / stepMs));
}

/**
 * Returns settings in which the preferred nodes' vote requests reach all others before those can time out. Without
 * preferred nodes, all nodes share one range again.
 *
 * @param usual the settings that suit the cluster without a preference, whose lowest minimum and width are
 * not undercut
 */
export function preferring(usual: ClusterSettings, preferred: readonly NodeId[]): ClusterSettings {
  const widthMs = usual.electionTimeoutMaxMs - usual.electionTimeoutMinMs;
  const withOthersFrom = (minMs: number, leastWidthMs: number): ClusterSettings => ({
    ...usual,
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: Math.min(MAX_TIMEOUT_MS, minMs + Math.max(widthMs, leastWidthMs)),
  });
  const usualMinMs = shortestRange(usual).minMs;
  if (preferred.length === 0) return withNodeTimeouts(withOthersFrom(usualMinMs, 0), []);
  const voteMs = voteRoundTripMs(slowestLink(usual), ASSUMED_WRITE);
  const minMs = Math.max(usualMinMs, roundedUp(voteMs));
  const range = { minMs, maxMs: roundedUp(PREFERRED_REACH * minMs) };
  const heartbeatMs = Math.min(usual.heartbeatMs, usualHeartbeatMs(minMs));
  const othersMs = roundedUp(range.maxMs + voteMs);
  return withNodeTimeouts(
    { ...withOthersFrom(othersMs, othersMs), heartbeatMs },
    preferred.map((node) => ({ node, range })),
  );
}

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

export interface Preference {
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

/** Returns the nodes with the lowest minimum timeout, or none if all nodes have the same range. */
export function preferredNodes(settings: ClusterSettings): NodeId[] {
  if (!hasNodeTimeouts(settings)) return [];
  const { minMs } = shortestRange(settings);
  return serverIds(settings.nodes).filter((node) => rangeOfNode(settings, node).minMs === minMs);
}
