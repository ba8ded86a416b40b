import { expect, it } from 'vitest';
import { ClusterMembership } from '../../../src/lab/cluster/clusterMembership';

it('a node that caught up before its leader’s first report is shown joining, then voting', () => {
  const membership = new ClusterMembership([1, 2, 3]);
  const told = membership.take({ voters: [1, 2, 3, 4], learners: [], committed: true }, 1);
  expect(told.map(({ text }) => text)).toEqual([
    'D joins as a learner: it receives the log first and cannot vote yet',
    'D has caught up and is now a voter: 4 voters, majority 3',
  ]);
  expect(membership.voters).toEqual([1, 2, 3, 4]);
});

it('membership ignores reports from the leader of an earlier term', () => {
  const membership = new ClusterMembership([1, 2, 3]);
  membership.take({ voters: [1, 2, 3, 4], learners: [], committed: true }, 2);
  expect(membership.take({ voters: [1, 2, 3], learners: [], committed: true }, 1)).toEqual([]);
  expect(membership.voters).toEqual([1, 2, 3, 4]);
});
