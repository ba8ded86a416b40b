import { expect, it } from 'vitest';
import { VoteDelays } from '../../../src/lab/systems/voteDelays';
import type { Fact } from '../../../src/shared/cluster/facts';

const stands: Fact = { type: 'roleChanged', role: 'candidate', term: 4, reason: 'electionTimeout' };
const answers: Fact = {
  type: 'voteAnswered',
  candidate: 1,
  term: 4,
  preVote: false,
  granted: true,
  reason: 'granted',
};
const counts: Fact = { type: 'voteCounted', voter: 2, term: 4, preVote: false, granted: true };

it('a vote request is timed from candidacy to answer, and the vote from answer to count', () => {
  const votes = new VoteDelays();
  expect(votes.observe(1, stands, 100, [1, 2, 3])).toEqual([]);
  expect(votes.observe(2, answers, 112, [1, 2, 3])).toEqual([
    { from: 1, to: 2, sentMs: 100, arrivedMs: 112 },
  ]);
  expect(votes.observe(1, counts, 125, [1, 2, 3])).toEqual([{ from: 2, to: 1, sentMs: 112, arrivedMs: 125 }]);
});

it('a vote is timed even if the voter’s log is read before the candidate’s', () => {
  const votes = new VoteDelays();
  expect(votes.observe(2, answers, 112, [1, 2, 3])).toEqual([]);
  expect(votes.observe(1, stands, 100, [1, 2, 3])).toEqual([{ from: 1, to: 2, sentMs: 100, arrivedMs: 112 }]);
});
