import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import type { StampedFact } from '../../../shared/cluster/facts';

/**
 * Returns why a vote was refused, as a clause ("it voted for B in this term"), or null if the fact is no refusal.
 *
 * @param facts all nodes' facts in chronological order
 */
export function refusalInWords(refused: StampedFact, facts: readonly StampedFact[]): string | null {
  const { fact } = refused;
  if (fact.type !== 'voteAnswered') return null;
  switch (fact.reason) {
    case 'granted':
      return null;
    case 'staleTerm':
      return `it is already past term ${fact.term}`;
    case 'logBehind':
      return `its own log is more up to date than ${nodeLetter(fact.candidate)}’s`;
    case 'leaderAlive':
      return 'it still hears from its leader';
    case 'alreadyVoted': {
      const voted = votedFor(refused.node, fact.term, refused.atMs, facts);
      if (voted === null) return 'it has already voted in this term';
      return `it voted for ${voted === refused.node ? 'itself' : nodeLetter(voted)} in this term`;
    }
  }
}

/** Returns the node for which `node` had voted in `term` by `byMs` (itself if a candidate), or null if unknown. */
export function votedFor(
  node: NodeId,
  term: number,
  byMs: number,
  facts: readonly StampedFact[],
): NodeId | null {
  for (const { atMs, node: who, fact } of facts) {
    if (who !== node || atMs > byMs) continue;
    if (fact.type === 'roleChanged' && fact.role === 'candidate' && fact.term === term) return node;
    if (fact.type === 'voteAnswered' && fact.term === term && fact.granted && !fact.preVote)
      return fact.candidate;
  }
  return null;
}
