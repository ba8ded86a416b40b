import { majorityOf, nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { votersOf, type ClusterSnapshot, type NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { connectivityOf } from '../../../shared/cluster/reachability';
import { connectedToMajority } from '../../../shared/experiment/participants';

type Cluster = Pick<ClusterSnapshot, 'nodes' | 'links' | 'settings' | 'leader' | 'system' | 'timersHeld'>;

/** A leader that cannot commit, and beside which no other can be elected, although other nodes reach a majority. */
export interface StuckLeader {
  readonly leader: NodeId;
  /**
   * What follows. `stepsDown`: it gives up by itself, with CheckQuorum and in the other systems. `holdsOffElection`: it
   * stays, and another node would win if its heartbeats stopped. `hasNoSuccessor`: it stays, and no other node could win.
   */
  readonly state: 'stepsDown' | 'holdsOffElection' | 'hasNoSuccessor';
}

/** Returns the cluster's stuck leader, or null if it has none. */
export function stuckLeaderOf(cluster: Cluster): StuckLeader | null {
  const { settings, system } = cluster;
  const leader = cluster.nodes.find(({ id }) => id === cluster.leader);
  if (leader === undefined || cluster.timersHeld) return null;
  const voters = votersOf(cluster);
  const connected = connectivityOf(cluster);
  const electable = connectedToMajority(voters, connected);
  if (electable.length === 0 || electable.includes(leader.id)) return null;

  const running = cluster.nodes.filter(({ id }) => voters.includes(id) && connected(id, id));
  const held = running.filter(
    (node) => node.currentTerm <= leader.currentTerm && (node === leader || reaches(cluster, leader, node)),
  );
  const campaigning = running.filter((node) => !held.includes(node));
  // The entries that a follower lacks are on their way to it.
  const logOf = (node: NodeSnapshot): number => (held.includes(node) ? leader : node).lastLogIndex;
  const canWin = (node: NodeSnapshot): boolean =>
    running.filter((voter) => connected(node.id, voter.id) && logOf(voter) <= logOf(node)).length >=
    majorityOf(voters.length);
  // In plain Raft, even a hopeless candidate raises the terms of those who hear it, who then leave the leader.
  const disrupts = (node: NodeSnapshot): boolean =>
    !settings.preVote && !settings.checkQuorum && held.some((other) => reaches(cluster, node, other));
  if (campaigning.some((node) => canWin(node) || disrupts(node))) return null;

  if (settings.checkQuorum || system !== undefined) return { leader: leader.id, state: 'stepsDown' };
  return { leader: leader.id, state: held.some(canWin) ? 'holdsOffElection' : 'hasNoSuccessor' };
}

const SEQUELS: Readonly<Record<StuckLeader['state'], string>> = {
  stepsDown: 'and has yet to step down.',
  holdsOffElection: 'but its heartbeats hold off an election. CheckQuorum would end this.',
  hasNoSuccessor: 'and the nodes that have one lack its newest entries.',
};

export function stuckLeaderInWords({ leader, state }: StuckLeader): string {
  return `Nothing commits: leader ${nodeLetter(leader)} has lost its majority, ${SEQUELS[state]}`;
}

function reaches({ links, settings }: Cluster, sender: NodeSnapshot, recipient: NodeSnapshot): boolean {
  const link = links.find(({ from, to }) => from === sender.id && to === recipient.id);
  return link?.cut !== true && (link?.conditions?.loss ?? settings.loss) < 1;
}
