import {
  settingsById,
  type ClusterSnapshot,
  type NodeSnapshot,
  votersOf,
} from '../../../shared/cluster/clusterSnapshot';
import { siteOf } from '../../../shared/delays/places';
import { delayInWords } from '../../../shared/delays/delayWords';
import { majorityOf, nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { count, plural } from '../../basics/format';

export type NodeState =
  | 'starting'
  | 'crashed'
  | 'learner'
  | 'paused'
  | 'leader'
  | 'oldLeader'
  | 'candidate'
  | 'preCandidate'
  | 'follower';

/** How a node is drawn: the process's state first, then its role. */
export function nodeState(node: NodeSnapshot, leader: NodeId | null): NodeState {
  if (node.process !== 'running') return node.process;
  if (node.role === 'leader' && leader !== null && leader !== node.id) return 'oldLeader';
  if (node.isLearner === true) return 'learner';
  return node.role;
}

const WORDS: Readonly<Record<NodeState, string>> = {
  starting: 'starting',
  crashed: 'crashed',
  learner: 'learner',
  paused: 'paused',
  leader: 'leader',
  oldLeader: 'old leader',
  candidate: 'candidate',
  preCandidate: 'pre-vote',
  follower: 'follower',
};

/** Short enough for a node's disc and the head of its log. */
export function stateWord(state: NodeState): string {
  return WORDS[state];
}

export function stateName(state: NodeState): string {
  return state === 'preCandidate' ? 'pre-candidate' : stateWord(state);
}

/** A follower that a majority refused as a candidate, until it sees a new term or a leader. */
export function hasLostElection(node: NodeSnapshot): boolean {
  return node.process === 'running' && node.lostElection;
}

/** "64%". */
export function percent(share: number | null): string {
  return `${Math.floor((share ?? 1) * 100)}%`;
}

export interface Votes {
  readonly granted: readonly NodeId[];
  readonly needed: number;
  readonly of: number;
}

/** A candidate's votes so far; null for all others. */
export function votesOf(node: NodeSnapshot, cluster: Pick<ClusterSnapshot, 'nodes'>): Votes | null {
  if (node.process !== 'running' || (node.role !== 'candidate' && node.role !== 'preCandidate')) return null;
  const of = votersOf(cluster).length;
  return { granted: node.votesGranted, needed: majorityOf(of), of };
}

/** How much of the log a learner has, 0 to 1; null for who has a vote. */
export function learnt(node: NodeSnapshot, nodes: readonly NodeSnapshot[]): number | null {
  if (node.isLearner !== true) return null;
  const longest = Math.max(1, ...nodes.map(({ commitIndex }) => commitIndex));
  return Math.min(1, node.lastLogIndex / longest);
}

/** A node in one sentence, for a screen reader. */
export function describeNode(node: NodeSnapshot, cluster: ClusterSnapshot, isolated: boolean): string {
  const state = nodeState(node, cluster.leader);
  const votes = votesOf(node, cluster);
  const { places } = settingsById(cluster);
  const parts = [
    `Node ${nodeLetter(node.id)}`,
    places ? `in ${siteOf(places, node.id)}` : null,
    stateName(state),
    hasLostElection(node) ? 'rejected by a majority, waiting for its next timeout' : null,
    isolated ? 'isolated' : null,
    state === 'learner' ? `has ${percent(learnt(node, cluster.nodes))} of the log, non-voting` : null,
    node.ownPersist === null ? null : `slow disk, ${delayInWords(node.ownPersist)} per write`,
    `term ${node.currentTerm}`,
    votes === null ? null : `has ${plural(votes.granted.length, 'vote')}, needs ${votes.needed}`,
    `commit index ${count(node.commitIndex)}`,
    node.pid === null ? 'no process' : `process ${node.pid}`,
  ];
  return parts.filter((part) => part !== null).join(', ');
}

/** The votes cast in the highest term, "A 1 · B 1 · C 2", while its election is undecided; else null. */
export function tallyOf({ nodes, term }: Pick<ClusterSnapshot, 'nodes' | 'term'>): string | null {
  const inTerm = nodes.filter(({ currentTerm }) => currentTerm === term);
  const isUndecided = inTerm.some(
    ({ process, role, lostElection }) => process === 'running' && (role === 'candidate' || lostElection),
  );
  if (!isUndecided) return null;
  const votesFor = (id: NodeId): number => inTerm.filter(({ votedFor }) => votedFor === id).length;
  return nodes
    .filter(({ id }) => votesFor(id) > 0)
    .map(({ id }) => `${nodeLetter(id)}\u00a0${votesFor(id)}`)
    .join(' · ');
}
