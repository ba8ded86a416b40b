import { describe, expect, it } from 'vitest';
import { LeadershipWatch, UNKNOWN_LEADER, type MemberAnswer } from '../../../src/tools/watch/leadershipWatch';

const says = (id: string, leader: string | null, term: number) => ({ id, leader, term });

it('a gap lasts from when the leader was last seen until another is', () => {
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

it('a leader that misses a poll and then responds again is reported as back, not re-elected', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 0);
  watch.observe('a', null, 100);
  expect(watch.observe('a', says('A', 'A', 4), 350)).toEqual({ type: 'back', leader: 'A', waitedMs: 350 });
});

it('an unwatched leader counts as leading for as long as the other members report it', () => {
  const watch = new LeadershipWatch();
  expect(watch.observe('b', says('B', 'A', 4), 0)).toMatchObject({ type: 'leads', leader: 'A' });
  expect(watch.observe('b', says('B', null, 4), 100)).toMatchObject({ type: 'lost' });
});

it('the gap of a leader that hangs starts at its last answer, not at the timeout', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 100);
  watch.observe('b', says('B', 'A', 4), 1100);
  watch.observe('a', null, 1200);
  expect(watch.leaderlessSinceMs).toBe(100);
  expect(watch.observe('b', says('B', 'B', 5), 1500)).toMatchObject({ type: 'elected', waitedMs: 1400 });
  expect(watch.leaderlessSinceMs).toBeNull();
});

it('an isolated member that keeps increasing its term causes no gap', () => {
  const watch = new LeadershipWatch();
  watch.observe('a', says('A', 'A', 4), 0);
  watch.observe('b', says('B', 'A', 4), 0);
  expect(watch.observe('c', says('C', null, 9), 100)).toBeNull();
});

/** The events of answers in this order, in short. A bare id is a member that does not respond. */
function eventsOf(...answers: readonly (NonNullable<MemberAnswer> | string)[]): string[] {
  const watch = new LeadershipWatch();
  return answers.flatMap((answer, i) => {
    const event =
      typeof answer === 'string' ? watch.observe(answer, null, i) : watch.observe(answer.id, answer, i);
    return event === null ? [] : `${event.type} ${event.leader}`;
  });
}

it('a deposed leader that still reports its old term is ignored', () => {
  const [deposed, leader] = [says('A', 'A', 4), says('B', 'B', 5)];
  expect(eventsOf(deposed, leader, deposed, 'B', deposed, leader)).toEqual([
    'leads A',
    'elected B',
    'lost B',
    'back B',
  ]);
});

it('one election is counted if the new leader first reports the old term', () => {
  expect(eventsOf(says('A', 'A', 4), 'A', says('B', 'B', 4), says('B', 'B', 5))).toEqual([
    'leads A',
    'lost A',
    'elected B',
  ]);
});

it('the re-election of the same member counts as an election', () => {
  expect(eventsOf(says('A', 'A', 4), says('A', 'A', 6))).toEqual(['leads A', 'elected A']);
});

describe('when leadership is read from metrics,', () => {
  const leads = (id: string, leaderChanges: number, startedAtMs = 0) =>
    ({ id, leader: id, term: null, leaderChanges, startedAtMs }) as const;
  const follows = (id: string, leaderChanges: number, startedAtMs = 0) => ({
    ...leads(id, leaderChanges, startedAtMs),
    leader: UNKNOWN_LEADER,
  });
  const twice = <T>(answer: T): T[] => [answer, answer];

  it('a follower that answers first does not hide who leads', () => {
    expect(eventsOf(follows('B', 1), leads('A', 1), follows('B', 1))).toEqual(['leads A']);
  });

  it('a leader that answers late is identified, not elected', () => {
    expect(eventsOf(...twice(follows('B', 1)), leads('A', 1))).toEqual(['leads unknown', 'leads A']);
  });

  it('followers that still believe in a dead leader do not end the gap', () => {
    expect(
      eventsOf(
        leads('A', 1),
        ...twice(follows('C', 1)),
        'A',
        follows('C', 1),
        follows('C', 2),
        leads('B', 2),
        follows('C', 2),
      ),
    ).toEqual(['leads A', 'lost A', 'elected B']);
  });

  it('a deposed leader that has not noticed is ignored until it wins again', () => {
    expect(
      eventsOf(leads('A', 1), ...twice(follows('B', 1)), leads('B', 2), leads('A', 1), 'B', leads('A', 1)),
    ).toEqual(['leads A', 'elected B', 'lost B']);
    expect(eventsOf(leads('A', 1), 'A', leads('B', 2), ...twice(leads('A', 3)))).toEqual([
      'leads A',
      'lost A',
      'elected B',
      'elected A',
    ]);
  });

  it('a scrape at the instant a leader steps down does not count as an election', () => {
    const torn = leads('A', 2);
    expect(
      eventsOf(leads('A', 1), 'A', leads('B', 2), torn, ...twice(follows('A', 2)), leads('B', 2)),
    ).toEqual(['leads A', 'lost A', 'elected B']);
  });

  it('two members that both claim to lead at the start are not reported as alternating', () => {
    expect(eventsOf(leads('B', 2), leads('A', 1), leads('B', 2), leads('A', 1))).toEqual(['leads B']);
  });

  it('the re-election of the same member counts, also after its restart', () => {
    expect(eventsOf(leads('A', 1), ...twice(leads('A', 2)))).toEqual(['leads A', 'elected A']);
    expect(eventsOf(leads('A', 1), 'A', ...twice(leads('A', 1, 9000)))).toEqual([
      'leads A',
      'lost A',
      'elected A',
    ]);
  });

  it('two followers of a leader that is not watched report each election once', () => {
    const round = (changes: number) => [follows('B', changes), follows('C', changes)];
    expect(eventsOf(...[1, 1, 2, 2, 2].flatMap(round))).toEqual(['leads unknown', 'elected unknown']);
  });

  it('the restart of a follower does not count as an election', () => {
    expect(eventsOf(...twice(follows('B', 3)), 'B', ...twice(follows('B', 1, 9000)))).toEqual([
      'leads unknown',
      'lost unknown',
      'back unknown',
    ]);
  });

  it('an election counts once, whether metrics or a status show it first', () => {
    const before = [says('A', 'A', 4), ...twice(follows('B', 1))];
    const after = [says('A', 'A', 4), says('C', 'B', 5), leads('B', 2)];
    expect(eventsOf(...before, leads('B', 2), ...after)).toEqual(['leads A', 'elected B']);
    expect(eventsOf(...before, says('C', 'B', 5), ...after)).toEqual(['leads A', 'lost A', 'elected B']);
  });

  it('switching between metrics and status does not count as a re-election', () => {
    expect(eventsOf(leads('A', 1), says('A', 'A', 4), leads('A', 1))).toEqual(['leads A']);
    expect(eventsOf(says('A', 'A', 4), leads('A', 1), says('A', 'A', 4))).toEqual(['leads A']);
  });
});
