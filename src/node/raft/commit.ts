import type { LogIndex, Term } from '../../shared/basics/ids';
import { majorityReached } from './quorum';

/**
 * The leader's rule of Figure 2: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N,
 * and log[N].term == currentTerm: set commitIndex = N". Entries of earlier terms commit only along with one of
 * its own (§5.4.2).
 */
export function nextCommitIndex(
  matchIndexes: readonly LogIndex[],
  termAt: (index: LogIndex) => Term,
  currentTerm: Term,
  commitIndex: LogIndex,
): LogIndex {
  const n = majorityReached(matchIndexes, commitIndex);
  return n > commitIndex && termAt(n) === currentTerm ? n : commitIndex;
}
