import type { Conditions } from './conditions';
import type { ExperimentKind } from './experimentKinds';
import { majorityOf, serverIds, type NodeId } from '../basics/ids';
import type { ClusterSettings } from '../cluster/settings';

/**
 * The servers that can communicate with a majority of the cluster, themselves included.
 *
 * @param canCommunicate do both run, with messages passing between them both ways? For a server and itself: does it
 *   run?
 */
export function connectedToMajority(
  servers: readonly NodeId[],
  canCommunicate: (a: NodeId, b: NodeId) => boolean,
): readonly NodeId[] {
  const majority = majorityOf(servers.length);
  return servers.filter((node) => servers.filter((other) => canCommunicate(node, other)).length >= majority);
}

/** The servers that take part in a trial: they can communicate with a majority. @param nodes in the cluster */
export function participants(
  nodes: number,
  { down, links }: Pick<Conditions, 'down' | 'links'>,
): readonly NodeId[] {
  const runs = (node: NodeId): boolean => !down.includes(node);
  return connectedToMajority(
    serverIds(nodes),
    (a, b) => runs(a) && runs(b) && passes(links, a, b) && passes(links, b, a),
  );
}

/** The servers that take no part in a trial. @param nodes in the cluster */
export function nonParticipants(
  nodes: number,
  conditions: Pick<Conditions, 'down' | 'links'>,
): readonly NodeId[] {
  const taking = participants(nodes, conditions);
  return serverIds(nodes).filter((id) => !taking.includes(id));
}

/** Why such a cluster can have no leader, and so no trial; null where it can. */
export function whyNoLeader(
  kind: ExperimentKind,
  { nodes, loss }: Pick<ClusterSettings, 'nodes' | 'loss'>,
): string | null {
  return loss < 1 || nodes === 1 || kind === 'cold-start'
    ? null
    : 'At 100% loss no message arrives, so no leader can be elected: set a lower loss.';
}

/** Leaves out conditions of servers that no participant can hear. */
export function conditionsOfParticipants(nodes: number, conditions: Conditions): Conditions {
  const { nodeTimeouts, slowDisks, links, down } = conditions;
  const taking = participants(nodes, conditions);
  const isHeard = (node: NodeId): boolean =>
    taking.includes(node) || (!down.includes(node) && taking.some((other) => passes(links, node, other)));
  return {
    ...conditions,
    nodeTimeouts: nodeTimeouts.filter(({ node }) => isHeard(node)),
    slowDisks: slowDisks.filter(({ node }) => isHeard(node)),
    links: links.filter(({ from, to }) => isHeard(from) && isHeard(to)),
    down: [],
  };
}

function passes(links: Conditions['links'], from: NodeId, to: NodeId): boolean {
  return !links.some((link) => link.cut && link.from === from && link.to === to);
}
