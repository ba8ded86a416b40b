import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { Fact } from '../../../shared/cluster/facts';
import type { NodeId } from '../../../shared/basics/ids';
import type { LabView } from './frame';
import type { KeptFrame, Past } from './history';

/** Assumed upper bound on the delay between a node's state change and its arrival at the lab, ms. */
const TOLD_WITHIN_MS = 250;

/**
 * Reconstructs the view at a past lab time, or returns null without frames. Roles, terms and votes are exact, because
 * their changes are timestamped; other figures are as of each node's last report.
 */
export function viewAt({ frames }: Past, atMs: number): LabView | null {
  const next = frames.findIndex((frame) => frame.atMs >= atMs);
  const at = next < 0 ? frames.length - 1 : next;
  const frame = frames[at];
  if (frame === undefined) return null;
  const { view } = frame;
  // Frames can be far apart, so a change may be reported only by the first frame after the bound.
  const last = frames.findIndex((one) => one.atMs >= atMs + TOLD_WITHIN_MS);
  const told = frames.slice(at, last < 0 ? undefined : last + 1);
  const before = frames[at - 1];
  const exact = (cluster: ClusterSnapshot | null): ClusterSnapshot | null =>
    cluster && clusterOf(cluster, before, told, atMs);
  const latest = exact(view.latest);
  return {
    ...view,
    cluster: latest,
    latest,
    leaderlessSinceMs: latest?.leader == null ? (view.leaderlessSinceMs ?? atMs) : null,
  };
}

function clusterOf(
  shown: ClusterSnapshot,
  before: KeptFrame | undefined,
  told: readonly KeptFrame[],
  atMs: number,
): ClusterSnapshot {
  const nodes = shown.nodes.map((node) =>
    node.process === 'running' ? { ...node, ...standing(node, before, told, atMs) } : node,
  );
  const leader = nodes.reduce<NodeSnapshot | null>(
    (found, node) =>
      node.process === 'running' && node.role === 'leader' && node.currentTerm > (found?.currentTerm ?? -1)
        ? node
        : found,
    null,
  );
  return {
    ...shown,
    nodes,
    leader: leader?.id ?? null,
    term: nodes.reduce((highest, { currentTerm }) => Math.max(highest, currentTerm), 0),
  };
}

type Standing = Pick<
  NodeSnapshot,
  'role' | 'currentTerm' | 'votedFor' | 'leader' | 'votesGranted' | 'lostElection'
>;

function standing(
  node: NodeSnapshot,
  before: KeptFrame | undefined,
  told: readonly KeptFrame[],
  atMs: number,
): Standing {
  let known = nodeIn(before, node) ?? node;
  for (const frame of told) {
    const facts = frame.facts.filter((stamped) => stamped.node === node.id);
    if (facts.some((stamped) => stamped.atMs > atMs)) {
      return facts
        .filter((stamped) => stamped.atMs <= atMs)
        .reduce<Standing>((so, { fact }) => after(so, fact, node.id), standingOf(known));
    }
    const next = nodeIn(frame, node);
    if (next === null) break;
    known = next;
  }
  return standingOf(known);
}

function standingOf(node: Standing): Standing {
  const { role, currentTerm, votedFor, leader, votesGranted, lostElection } = node;
  return { role, currentTerm, votedFor, leader, votesGranted, lostElection };
}

/** Returns the node's snapshot in another frame, or null if its pid or process state differs there. */
function nodeIn(frame: KeptFrame | undefined, { id, pid, process }: NodeSnapshot): NodeSnapshot | null {
  const found = frame?.view.latest?.nodes.find((node) => node.id === id);
  return found?.pid === pid && found.process === process ? found : null;
}

function after(so: Standing, fact: Fact, id: NodeId): Standing {
  switch (fact.type) {
    case 'roleChanged': {
      const { role, term, reason } = fact;
      const isNew = term !== so.currentTerm;
      return {
        role,
        currentTerm: term,
        votedFor: role === 'candidate' ? id : isNew ? null : so.votedFor,
        leader: role === 'leader' ? id : null,
        votesGranted: [],
        lostElection: reason === 'electionLost',
      };
    }
    case 'termAdvanced':
      return { ...so, currentTerm: fact.term, votedFor: null, leader: null, lostElection: false };
    case 'leaderRecognised':
      return { ...so, currentTerm: fact.term, leader: fact.leader, lostElection: false };
    case 'voteAnswered':
      return fact.granted && !fact.preVote ? { ...so, votedFor: fact.candidate } : so;
    case 'voteCounted':
      return fact.granted && !so.votesGranted.includes(fact.voter)
        ? { ...so, votesGranted: [...so.votesGranted, fact.voter] }
        : so;
    case 'timerFired':
    case 'voteLost':
    case 'commitAdvanced':
    case 'appendRefused':
    case 'snapshotInstalled':
    case 'transferStarted':
    case 'transferEnded':
      return so;
  }
}
