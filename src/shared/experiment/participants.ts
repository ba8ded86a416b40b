import type { Conditions } from './conditions';
import type { ExperimentKind } from './experimentKinds';
import { serverIds, type NodeId } from '../basics/ids';
import { reachesMajority, type Connectivity } from '../cluster/reachability';
import type { ClusterSettings } from '../cluster/settings';

/** Returns the servers that can communicate with a majority of the cluster, counting themselves. */
export function connectedToMajority(
  servers: readonly NodeId[],
  isConnected: Connectivity,
): readonly NodeId[] {
  return servers.filter((node) => reachesMajority(node, servers, isConnected));
}

type Faults = Pick<Conditions, 'down' | 'links'>;

/** Returns the servers that can be elected and commit: those of the `nodes` servers that reach a majority directly. */
export function possibleLeaders(nodes: number, faults: Faults): readonly NodeId[] {
  return connectedToMajority(serverIds(nodes), (a, b) => canCommunicate(faults, a, b));
}

/**
 * Returns the servers that can take part in elections and commits: the possible leaders and those that can follow one.
 * A follower needs only its link to the leader, so it may reach no majority itself.
 */
export function participants(nodes: number, faults: Faults): readonly NodeId[] {
  const leaders = possibleLeaders(nodes, faults);
  return serverIds(nodes).filter((node) => leaders.some((leader) => canCommunicate(faults, node, leader)));
}

/** Returns the possible leaders after whose crash no other server can be elected. */
export function irreplaceableLeaders(nodes: number, faults: Faults): readonly NodeId[] {
  const servers = serverIds(nodes);
  return possibleLeaders(nodes, faults).filter((leader) => {
    const afterCrash = { ...faults, down: [...faults.down, leader] };
    return !servers.some((node) =>
      reachesMajority(node, servers, (a, b) => canCommunicate(afterCrash, a, b)),
    );
  });
}

/** Returns the servers that are not among the `participants`. */
export function nonParticipants(nodes: number, conditions: Faults): readonly NodeId[] {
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

function canCommunicate({ down, links }: Faults, a: NodeId, b: NodeId): boolean {
  return !down.includes(a) && !down.includes(b) && passes(links, a, b) && passes(links, b, a);
}

function passes(links: Conditions['links'], from: NodeId, to: NodeId): boolean {
  return !links.some((link) => link.cut && link.from === from && link.to === to);
}
