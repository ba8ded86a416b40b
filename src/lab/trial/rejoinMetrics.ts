import type { TrialRecord } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';

/** An isolated follower's return to the cluster. `backMs` uses the same clock as node events. */
export interface Rejoining {
  readonly isolated: NodeId;
  readonly leader: NodeId;
  /** The leader's term. */
  readonly term: number;
  readonly backMs: number;
}

/** Computes an isolated follower's term inflation and whether its return deposed the leader, from ordered events. */
export function rejoinColumns(
  facts: readonly StampedFact[],
  { isolated, leader, term, backMs }: Rejoining,
): Pick<TrialRecord, 'termInflation' | 'leaderDeposed'> {
  let isolatedTerm = term;
  let leaderDeposed = false;
  for (const { atMs, node, fact } of facts) {
    if (fact.type !== 'roleChanged' && fact.type !== 'termAdvanced') continue;
    if (node === isolated && atMs < backMs) isolatedTerm = Math.max(isolatedTerm, fact.term);
    const stepsDown = fact.type === 'roleChanged' && fact.role !== 'leader';
    if (node === leader && atMs >= backMs && stepsDown) leaderDeposed = true;
  }
  return { termInflation: isolatedTerm - term, leaderDeposed };
}
