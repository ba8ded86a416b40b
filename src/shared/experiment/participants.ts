import type { Conditions } from './conditions';
import type { ExperimentKind } from './experimentKinds';
import { majorityOf, serverIds, type NodeId } from '../basics/ids';
import type { ClusterSettings } from '../cluster/settings';

/**
 * Returns the servers that can communicate with a majority of the cluster, counting themselves.
 *
 * @param canCommunicate whether both servers are running and messages pass both ways; for a server and itself, whether
 * it is running
 */
export function connectedToMajority(
  servers: readonly NodeId[],
  canCommunicate: (a: NodeId, b: NodeId) => boolean,
): readonly NodeId[] {
  const majority = majorityOf(servers.length);
  return servers.filter((node) => servers.filter((other) => canCommunicate(node, other)).length >= majority);
}

/** Returns the servers that take part in a trial: those of the `nodes` servers that can reach a majority. */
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

/** Returns the servers that take no part in a trial: those of the `nodes` servers that cannot reach a majority. */
export function nonParticipants(
  nodes: number,
  conditions: Pick<Conditions, 'down' | 'links'>,
): readonly NodeId[] {
  const taking = participants(nodes, conditions);
  return serverIds(nodes).filter((id) => !taking.includes(id));
}

/** Returns a message if total packet loss prevents electing the leader that a trial starts with, otherwise null. */
export function whyNoLeader(
  kind: ExperimentKind,
  { nodes, loss }: Pick<ClusterSettings, 'nodes' | 'loss'>,
): string | null {
  return loss < 1 || nodes === 1 || kind === 'cold-start'
    ? null
    : 'At 100% loss no message arrives, so no leader can be elected: set a lower loss.';
}

/** Drops the conditions of servers whose messages reach no server that takes part in the trial. */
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
