import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import type { FactOf } from '../../../shared/cluster/facts';
import { votedFor } from '../../state/cluster/voteRefusals';
import type { TrialTrace } from '../../../shared/results/trace';
import { inSeries } from '../../basics/format';

export interface Candidacy {
  readonly node: NodeId;
  readonly term: number;
  readonly atMs: number;
  readonly reason: FactOf<'roleChanged'>['reason'];
  /** Nodes whose votes the candidate has counted, including its own. */
  readonly voters: readonly NodeId[];
}

type Evidence = Pick<TrialTrace, 'facts' | 'disturbances'>;

/** Explains why a candidate lacked these servers' votes, e.g. "C and D voted for themselves; A had crashed". */
export function missingVotes(trace: Evidence, candidacy: Candidacy, missing: readonly NodeId[]): string {
  return [...Map.groupBy(missing, (voter) => reasonOf(trace, candidacy, voter))]
    .map(([why, voters]) => {
      const did = voters.length > 1 ? why.replace('itself', 'themselves') : why;
      return `${inSeries(voters.map((id) => nodeLetter(id)))} ${did}`;
    })
    .join('; ');
}

/** Returns why a candidate did not get one voter's vote, as a past-tense phrase such as "had crashed". */
function reasonOf(trace: Evidence, { node: candidate, term, atMs }: Candidacy, voter: NodeId): string {
  const { facts, disturbances } = trace;
  const answer = facts.find(
    ({ node, fact }) =>
      node === voter &&
      fact.type === 'voteAnswered' &&
      fact.candidate === candidate &&
      fact.term === term &&
      !fact.preVote,
  );
  if (answer?.fact.type === 'voteAnswered' && !answer.fact.granted) {
    const { reason } = answer.fact;
    if (reason === 'logBehind') return `refused because ${nodeLetter(candidate)}’s log was behind`;
    if (reason === 'leaderAlive') return 'still had a leader';
    if (reason === 'staleTerm') return 'had moved on to a later term';
  }
  const isLost = facts.some(
    ({ fact }) =>
      fact.type === 'voteLost' && fact.candidate === candidate && fact.voter === voter && fact.term === term,
  );
  const preferred = votedFor(voter, term, answer?.atMs ?? Infinity, facts);
  if (preferred !== null && preferred !== candidate)
    return `voted for ${preferred === voter ? 'itself' : nodeLetter(preferred)}`;
  if (isLost) return 'did not get through because a message was lost';
  if (answer !== undefined) return 'answered too late';
  const last = disturbances.findLast(
    (done) => done.node === voter && done.atMs <= atMs && done.effect !== 'other',
  );
  if (last?.effect === 'down') return 'had crashed';
  if (last?.effect === 'paused') return 'had stalled';
  if (last?.effect === 'cutOff') return 'had no connection';
  return 'did not answer';
}
