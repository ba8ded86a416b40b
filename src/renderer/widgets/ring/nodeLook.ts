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

/** Returns a node's display state: its process state if it is not running, otherwise its role. */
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

/** Returns a state label short enough for a node's disc and its log row's header. */
export function stateWord(state: NodeState): string {
  return WORDS[state];
}

export function stateName(state: NodeState): string {
  return state === 'preCandidate' ? 'pre-candidate' : stateWord(state);
}

/** Whether a running node was refused too many votes to win and has not yet seen a new term or a leader. */
export function hasLostElection(node: NodeSnapshot): boolean {
  return node.process === 'running' && node.lostElection;
}

/** Formats a fraction as a whole percentage, rounded down, e.g. "64%". Null gives "100%". */
export function percent(share: number | null): string {
  return `${Math.floor((share ?? 1) * 100)}%`;
}

export interface Votes {
  readonly granted: readonly NodeId[];
  readonly needed: number;
  readonly of: number;
}

/** Returns the votes that a running candidate or pre-candidate has collected, or null for any other node. */
export function votesOf(node: NodeSnapshot, cluster: Pick<ClusterSnapshot, 'nodes'>): Votes | null {
  if (node.process !== 'running' || (node.role !== 'candidate' && node.role !== 'preCandidate')) return null;
  const of = votersOf(cluster).length;
  return { granted: node.votesGranted, needed: majorityOf(of), of };
}

/** Returns the fraction of the committed log that a learner has, 0 to 1, or null if the node is a voter. */
export function learnt(node: NodeSnapshot, nodes: readonly NodeSnapshot[]): number | null {
  if (node.isLearner !== true) return null;
  const longest = Math.max(1, ...nodes.map(({ commitIndex }) => commitIndex));
  return Math.min(1, node.lastLogIndex / longest);
}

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

/**
 * Formats the votes per candidate in the highest term, e.g. "A 1 · B 1 · C 2". Null unless an election is undecided.
 */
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
