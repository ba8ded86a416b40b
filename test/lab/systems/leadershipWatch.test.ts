import { expect, it } from 'vitest';
import { LeadershipWatch } from '../../../src/lab/systems/leadershipWatch';

const says = (id: string, leader: string | null, term: number) => ({ id, leader, term });

it('clients wait from when the leader was last seen to lead until another is', () => {
  const watch = new LeadershipWatch();
  expect(watch.observe('a', says('A', 'A', 4), 0)).toEqual({ type: 'leads', leader: 'A', term: 4 });
  expect(watch.observe('b', says('B', 'A', 4), 10)).toBeNull();
  expect(watch.observe('a', says('A', 'A', 4), 100)).toBeNull();
  // B still believes in A, which is dead.
  expect(watch.observe('a', null, 200)).toEqual({ type: 'lost', leader: 'A' });
  expect(watch.observe('b', says('B', 'A', 4), 210)).toBeNull();
  expect(watch.observe('b', says('B', null, 5), 900)).toBeNull();
  expect(watch.observe('b', says('B', 'B', 5), 1000)).toEqual({
    type: 'elected',
    leader: 'B',
    term: 5,
    waitedMs: 900,
  });
});

it('a leader that misses an answer and then leads on has lost nothing but time', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 0);
  watch.observe('a', null, 100);
  expect(watch.observe('a', says('A', 'A', 4), 350)).toEqual({ type: 'back', leader: 'A', waitedMs: 350 });
});

it('a leader that is not watched itself leads for as long as the others know it', () => {
  const watch = new LeadershipWatch();
  expect(watch.observe('b', says('B', 'A', 4), 0)).toMatchObject({ type: 'leads', leader: 'A' });
  expect(watch.observe('b', says('B', null, 4), 100)).toMatchObject({ type: 'lost' });
});

it('clients wait for a leader that hangs from its last answer on, not from when the next is given up', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 100);
  watch.observe('b', says('B', 'A', 4), 1100);
  watch.observe('a', null, 1200);
  expect(watch.leaderlessSinceMs).toBe(100);
  expect(watch.observe('b', says('B', 'B', 5), 1500)).toMatchObject({ type: 'elected', waitedMs: 1400 });
  expect(watch.leaderlessSinceMs).toBeNull();
});

it('a member that is cut off and counts terms alone makes no client wait', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 0);
  watch.observe('b', says('B', 'A', 4), 0);
  expect(watch.observe('c', says('C', null, 9), 100)).toBeNull();
});
