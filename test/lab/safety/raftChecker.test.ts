import { describe, expect, it } from 'vitest';
import { RaftChecker } from '../../../src/lab/safety/raftChecker';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import { CheckedCluster } from './checkedCluster';
import { check, violationOf } from './violations';

describe('a correct cluster under crashes, cuts, loss and reordering', () => {
  it.each([1, 2, 3, 4, 5, 6])('violates nothing (seed %i)', (seed) => {
    const cluster = new CheckedCluster({ nodes: seed % 2 === 0 ? 3 : 5, seed }).disturb();
    cluster.run(20_000);
    expect(cluster.checker.violations).toEqual([]);
    // Where nobody is elected and nothing commits, nothing is proved.
    expect(Math.min(...Object.values(cluster.checker.checked))).toBeGreaterThan(10);
  });
});

const entries = (from: number, to: number, digest = 0) => ({
  terms: Array.from({ length: to - from + 1 }, () => 1),
  digests: Array.from({ length: to - from + 1 }, (_, i) => from + i + digest),
});
const wrote = (node: string, from: number, to: number, digest = 0): RaftEvent => ({
  type: 'wrote',
  node,
  fromIndex: from,
  ...entries(from, to, digest),
});

describe('given hand-written events, the checker', () => {
  it('finds two logs with different commands at the same index and term', () => {
    const checker = check([wrote('A', 1, 5), wrote('B', 1, 3), wrote('B', 4, 5, 7)]);
    const { text, events } = violationOf(checker, 'logMatching');
    expect(text).toBe('A and B both have an entry of term 1 at index 4, with different commands');
    // What both have alike is taken for granted.
    expect(events).toHaveLength(4);
  });

  it('finds two servers that apply different entries', () => {
    const other: RaftEvent = { type: 'wrote', node: 'B', fromIndex: 3, terms: [2], digests: [9] };
    const applied = (node: string): RaftEvent => ({ type: 'applied', node, index: 3, term: 2 });
    const checker = check([wrote('A', 1, 4), wrote('B', 1, 2), other, applied('A'), applied('B')]);
    expect(violationOf(checker, 'stateMachineSafety').text).toBe(
      'A applied the entry of term 1 at index 3, and B the one of term 2',
    );
  });

  it('checks a long-absent live server starting from the oldest retained entry', () => {
    const checker = new RaftChecker({ keptEntries: 2000 });
    checker.take({ type: 'started', node: 'C' });
    for (let from = 1; from < 20_000; from += 100) {
      for (const node of ['A', 'B']) {
        checker.take(wrote(node, from, from + 99));
        checker.take({ type: 'applied', node, index: from + 99, term: 1 });
      }
    }
    checker.take(wrote('C', 1, 500));
    checker.take(wrote('C', 501, 501, 7));
    checker.take(wrote('C', 502, 18_000));
    checker.take({ type: 'applied', node: 'C', index: 18_000, term: 1 });
    expect(checker.violations).toEqual([]);
    checker.take(wrote('C', 18_001, 18_001, 7));
    expect(violationOf(checker, 'logMatching').index).toBe(18_001);
  });

  it('accepts a snapshot and checks the entries after it', () => {
    const checker = check([
      wrote('A', 1, 5),
      { type: 'applied', node: 'A', index: 5, term: 1 },
      { type: 'installedSnapshot', node: 'B', index: 3 },
      wrote('B', 4, 4),
    ]);
    expect(checker.violations).toEqual([]);
    checker.take(wrote('B', 5, 5, 1));
    expect(checker.violations).toHaveLength(1);
  });
});
