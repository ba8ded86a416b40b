import type { NodeId } from '../../../shared/basics/ids';
import type { FailedTermClass } from '../../../shared/results/trialRecord';
import { FAILURE_CLASSES, type VoteFate } from '../../trial/classifyTerm';

/** One server's campaign in one term. Sets of voters are bit masks, indexed by node id. */
export interface Campaign {
  readonly candidate: { readonly campaign: Campaign | null };
  /** The campaigns of this one's term, including itself. */
  readonly ofTerm: readonly Campaign[];
  isWon: boolean;
  /** Voters that granted their vote, including the candidate. */
  granted: number;
  /** Voters whose request or vote was lost. */
  lost: number;
  /** Voters that refused because they had voted, or that voted for another candidate while the campaign ran. */
  elsewhere: number;
  /** Voters whose log is more up to date than the candidate's. */
  behind: number;
  /** Voters that ignored the request, for example because they still heard from a leader. */
  ignored: number;
}

export function newCampaign(candidate: Campaign['candidate'], ofTerm: readonly Campaign[]): Campaign {
  return { candidate, ofTerm, isWon: false, granted: 0, lost: 0, elsewhere: 0, behind: 0, ignored: 0 };
}

export const bitOf = (node: NodeId): number => 1 << node;

export function sizeOf(voters: number): number {
  let size = 0;
  for (let left = voters; left !== 0; left &= left - 1) size += 1;
  return size;
}

export type TermOutcome = FailedTermClass | 'won';

/** Classifies a term of a simulated failover as `classifyFailedTerm` does in a measurement. */
export function termOutcome(campaigns: readonly Campaign[], voters: number, majority: number): TermOutcome {
  let mildest = FAILURE_CLASSES.length;
  for (const campaign of campaigns) {
    if (campaign.isWon) return 'won';
    let [votes, rank] = [0, 0];
    for (const { fate } of FAILURE_CLASSES) {
      votes += sizeOf(votersWith(fate, campaign, voters));
      if (votes >= majority) break;
      rank += 1;
    }
    mildest = Math.min(mildest, rank);
  }
  return FAILURE_CLASSES[mildest]?.outcome ?? 'noQuorum';
}

/** Returns the voters with this fate. Counted votes are among those under way: the candidate lost with them. */
function votersWith(
  fate: VoteFate,
  { granted, lost, elsewhere, behind, ignored }: Campaign,
  voters: number,
): number {
  if (fate === 'behind') return behind & ~granted;
  if (fate === 'elsewhere') return elsewhere & ~behind & ~granted;
  const willing = granted | (voters & ~(behind | elsewhere | ignored));
  return willing & (fate === 'lost' ? lost : ~lost);
}
