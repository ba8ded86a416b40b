import type { Fact } from '../../shared/cluster/facts';
import { nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import type { RaftHappening } from '../../shared/safety/raftEvent';

/** Converts a fact from a node's Raft core into a safety checker event, or null if the fact is irrelevant. */
export function happeningOf(fact: Fact, node: NodeId): RaftHappening | null {
  if (fact.type === 'roleChanged')
    return fact.role === 'leader' ? { type: 'becameLeader', term: fact.term } : { type: 'steppedDown' };
  if (fact.type === 'voteAnswered' && fact.granted && !fact.preVote)
    return { type: 'voted', term: fact.term, candidate: nodeLetter(fact.candidate) };
  // A candidate votes for itself.
  if (fact.type === 'voteCounted' && fact.voter === node && !fact.preVote)
    return { type: 'voted', term: fact.term, candidate: nodeLetter(node) };
  return null;
}

/** Returns the node's current term if the fact reveals it, otherwise 0. */
export function termOf(fact: Fact): Term {
  return fact.type === 'roleChanged' || fact.type === 'termAdvanced' || fact.type === 'leaderRecognised'
    ? fact.term
    : 0;
}

/**
 * Returns the vote that this fact proves to be durable, or null. A node reports its vote before persisting it, but
 * sends or relies on it only afterwards.
 */
export function usedVoteOf(fact: Fact, node: NodeId): { readonly voter: NodeId; readonly term: Term } | null {
  if (fact.type === 'roleChanged' && fact.role === 'leader') return { voter: node, term: fact.term };
  if (fact.type === 'voteAnswered' && !fact.preVote) return { voter: fact.candidate, term: fact.term };
  return fact.type === 'voteCounted' && fact.granted && !fact.preVote && fact.voter !== node ? fact : null;
}
