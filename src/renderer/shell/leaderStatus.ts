import { majorityOf, type NodeId } from '../../shared/basics/ids';
import { votersOf, type ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import { connectivityOf, reachesMajority, reachOf } from '../../shared/cluster/reachability';

export type LeaderStatus =
  | { readonly kind: 'leading'; readonly leader: NodeId; readonly term: number }
  /** An election is possible or under way. `cutOff` is a node that still acts as leader but cannot commit. */
  | { readonly kind: 'electing'; readonly term: number; readonly cutOff: NodeId | null }
  /** No majority is connected. `reachable` is the most voters that any voter can reach, including itself. */
  | { readonly kind: 'noMajority'; readonly reachable: number; readonly needed: number };

/** Classifies a cluster as led, electing or without a majority. A leader counts only while it reaches a majority. */
export function leaderStatus(
  cluster: Pick<ClusterSnapshot, 'nodes' | 'links' | 'settings' | 'system' | 'leader'>,
): LeaderStatus {
  const voters = votersOf(cluster);
  const needed = majorityOf(voters.length);
  const connected = connectivityOf(cluster);
  const couldLead = (node: NodeId): boolean => reachesMajority(node, voters, connected);
  const leader = cluster.nodes.find(({ id }) => id === cluster.leader);
  const votersUpTo = (term: number): number =>
    cluster.nodes.filter(({ id, currentTerm }) => voters.includes(id) && currentTerm <= term).length;
  const isConnected = leader !== undefined && couldLead(leader.id);
  // Over slow links, a leader learns late that a majority has left its term.
  if (isConnected && votersUpTo(leader.currentTerm) >= needed) {
    return { kind: 'leading', leader: leader.id, term: leader.currentTerm };
  }
  const reachable = Math.max(0, ...voters.map((voter) => reachOf(voter, voters, connected)));
  if (reachable < needed) return { kind: 'noMajority', reachable, needed };
  const terms = cluster.nodes.filter(({ id }) => couldLead(id)).map(({ currentTerm }) => currentTerm);
  return { kind: 'electing', term: Math.max(...terms), cutOff: isConnected ? null : cluster.leader };
}
