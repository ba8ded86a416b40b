import { describe, expect, it } from 'vitest';
import { SafetyChecker } from '../../../src/lab/safety/safetyChecker';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import { resultsOf, verdictOf, type SafetyVerdict } from '../../../src/shared/safety/safetyReport';
import { SAFETY_PROPERTIES } from '../../../src/shared/safety/violation';
import { applied, interleavings, leads, snapshot, started, voted, wrote } from './raftEvents';
import { check, verdictsOf, violationOf } from './violations';

const MEMBERS = ['A', 'B', 'C'];
const IDLE = [started('B'), started('C')];
const lists = (node: string, ...members: string[]): RaftEvent => ({ type: 'started', node, members });

type Case = readonly [verdict: SafetyVerdict, name: string, events: readonly RaftEvent[]];

describe('Election Quorum', () => {
  it.each<Case>([
    ['holds', 'a majority voted', [voted('A', 1, 'A'), leads('A', 1), voted('B', 1, 'A')]],
    ['holds', 'the own vote is not logged', [leads('A', 1), voted('B', 1, 'A'), started('C')]],
    [
      'holds',
      'a second vote makes the majority',
      [leads('A', 1), voted('B', 1, 'C'), voted('B', 1, 'A'), started('C')],
    ],
    ['violated', 'only the leader voted', [voted('A', 1, 'A'), leads('A', 1), ...IDLE]],
    ['violated', 'the votes are of another term', [leads('A', 2), voted('B', 1, 'A'), voted('C', 2, 'C')]],
    ['violated', 'the vote is a learner’s', [leads('A', 1), voted('L', 1, 'A'), ...IDLE]],
    ['unchecked', 'a member has no events', [voted('A', 1, 'A'), leads('A', 1), started('B')]],
    ['unchecked', 'the trace has no votes', [leads('A', 1), ...IDLE]],
    [
      'unchecked',
      'a member starts in mid-life',
      [voted('A', 5, 'A'), leads('A', 5), started('B', 9), started('C')],
    ],
    [
      'unchecked',
      'the leader starts in mid-life',
      [started('A', 9), leads('A', 5), voted('B', 6, 'B'), started('C')],
    ],
    [
      'violated',
      'the election follows a start in mid-life',
      [leads('A', 6), started('B', 9), voted('B', 5, 'B'), started('C')],
    ],
  ])('is %s when %s', (verdict, _, events) => {
    for (const order of interleavings(events)) {
      const checker = check(order, MEMBERS);
      expect(verdictsOf(checker).electionQuorum).toBe(verdict);
      if (verdict === 'violated') violationOf(checker, 'electionQuorum');
    }
  });

  it('does not hold while one of several elections is unknown', () => {
    const events = [leads('A', 1), voted('B', 1, 'A'), leads('A', 2)];
    expect(verdictsOf(check(events, MEMBERS)).electionQuorum).toBe('unchecked');
  });

  it('needs more than half of an even number of members', () => {
    const events = [leads('A', 1), voted('B', 1, 'A'), started('C'), started('D')];
    expect(violationOf(check(events, [...MEMBERS, 'D']), 'electionQuorum').text).toBe(
      'A became leader of term 1 without a majority of the 4 members: C and D did not vote for it',
    );
  });
});

describe('Commit Quorum', () => {
  const ALONE = [wrote('A', 1, '1a'), applied('A', 1, 1)];

  it.each<Case>([
    ['holds', 'a majority stored the entry', [...ALONE, wrote('B', 1, '1a')]],
    [
      'holds',
      'a learner applies it',
      [wrote('L', 1, '1a'), applied('L', 1, 1), wrote('A', 1, '1a'), wrote('B', 1, '1a')],
    ],
    [
      'holds',
      'the leader logs its write late',
      [leads('A', 1), voted('A', 2, 'B'), wrote('A', 1, '1a'), wrote('B', 1, '1a'), applied('B', 1, 1)],
    ],
    ['violated', 'only one member stored it', [...ALONE, ...IDLE]],
    ['violated', 'the second copy is a learner’s', [...ALONE, wrote('L', 1, '1a'), ...IDLE]],
    ['violated', 'the others have another entry', [...ALONE, wrote('B', 1, '2b'), wrote('C', 1, '2b')]],
    ['unchecked', 'a member has no events', [...ALONE, started('B')]],
    ['unchecked', 'a member has it in a snapshot', [...ALONE, snapshot('B', 1), started('C')]],
    ['unchecked', 'the leader never logs its write', [...ALONE, leads('B', 1), started('C')]],
    [
      'unchecked',
      'the second copy is of a later term',
      [...ALONE, voted('B', 2, 'A'), wrote('B', 1, '1a'), started('C')],
    ],
  ])('is %s when %s', (verdict, _, events) => {
    for (const order of interleavings(events)) {
      const checker = check(order, MEMBERS);
      expect(verdictsOf(checker).commitQuorum).toBe(verdict);
      if (verdict === 'violated') violationOf(checker, 'commitQuorum');
    }
  });
});

describe('the list of members', () => {
  it('may come from any started event', () => {
    for (const order of interleavings([
      voted('A', 1, 'A'),
      leads('A', 1),
      started('B'),
      lists('C', ...MEMBERS),
    ]))
      expect(verdictsOf(check(order)).electionQuorum).toBe('violated');
  });

  it('enables the two quorum properties only if it is given', () => {
    const properties = (members?: string[]) =>
      resultsOf(new SafetyChecker({ isTrace: true, members }).report).map(({ property }) => property);
    expect(properties()).toEqual(SAFETY_PROPERTIES);
    expect(properties(MEMBERS)).toEqual([...SAFETY_PROPERTIES, 'electionQuorum', 'commitQuorum']);
  });

  it('must be the same everywhere, in any order of names', () => {
    expect(check([lists('A', 'C', 'B', 'A')], MEMBERS).violations).toEqual([]);
    expect(() => check([lists('A', 'A', 'B')], MEMBERS)).toThrow(
      'A lists the members A and B, but they were given as A, B and C',
    );
  });

  it('must contain every leader', () => {
    expect(() => check([lists('A', 'A', 'B'), leads('L', 1)])).toThrow(
      'L becomes leader, but the members are A and B',
    );
    expect(() => check([leads('L', 1), lists('A', 'A', 'B')])).toThrow(
      'A lists the members A and B, but L became leader',
    );
  });

  it('leaves the quorum properties unchecked if a node’s trace is truncated', () => {
    const checker = new SafetyChecker({ isTrace: true, members: MEMBERS });
    for (const event of [voted('A', 1, 'A'), leads('A', 1), wrote('A', 1, '1a'), applied('A', 1, 1), ...IDLE])
      checker.take(event);
    checker.truncated('B');
    checker.end();
    expect(verdictOf(checker.report, 'electionQuorum')).toBe('unchecked');
    expect(verdictOf(checker.report, 'commitQuorum')).toBe('unchecked');
  });
});
