import { expect, it, vi } from 'vitest';
import { ClusterSafety, type SafetyFeed } from '../../../src/lab/safety/clusterSafety';
import { foundLog } from '../../../src/node/logWrites';
import type { Fact } from '../../../src/shared/cluster/facts';

/** B votes for A, restarts, and votes for C in the same term. */
function violations(hasArrived: boolean): string[] {
  const onFact = vi.fn<SafetyFeed['onFact']>();
  const onLog = vi.fn<SafetyFeed['onLog']>();
  const onChange = vi.fn<SafetyFeed['onChange']>();
  const safety = new ClusterSafety({ onFact, onLog, onChange, onClient: vi.fn() });
  const tell = (node: number, fact: Fact): void => {
    onFact.mock.lastCall![0]({ node, atMs: 0, fact });
    onChange.mock.lastCall![0](node);
  };
  const vote = { term: 4, preVote: false, granted: true };
  tell(2, { type: 'voteAnswered', candidate: 1, reason: 'granted', ...vote });
  if (hasArrived) tell(1, { type: 'voteCounted', voter: 2, ...vote });
  onLog.mock.lastCall![0]({ node: 2, started: true, ...foundLog(null) });
  tell(2, { type: 'voteAnswered', candidate: 3, reason: 'granted', ...vote });
  return safety.report.violations.map(({ text }) => text);
}

it('a vote that its candidate has counted must survive a restart', () => {
  expect(violations(true)).toEqual(['B voted for A and for C in term 4']);
});

it('an uncounted vote need not survive a restart, since the crash may precede its write', () => {
  expect(violations(false)).toEqual([]);
});

it('a restarted node’s snapshot is not attributed to the last term that the node reported', () => {
  const onFact = vi.fn<SafetyFeed['onFact']>();
  const onLog = vi.fn<SafetyFeed['onLog']>();
  const onChange = vi.fn<SafetyFeed['onChange']>();
  const safety = new ClusterSafety({ onFact, onLog, onChange, onClient: vi.fn() });
  onFact.mock.lastCall![0]({
    node: 1,
    atMs: 0,
    fact: { type: 'roleChanged', role: 'leader', term: 2, reason: 'electionWon' },
  });
  onChange.mock.lastCall![0](1);
  const writes = [{ ...foundLog(null).writes[0]!, fromIndex: 10, afterSnapshot: true }];
  onLog.mock.lastCall![0]({ node: 2, started: true, writes, appliedIndex: 9, compactedIndex: 9 });
  expect(safety.report).toMatchObject({ checked: { electionSafety: 1 }, violations: [] });
});

/** Checks one report of node A: its log writes, as [fromIndex, term, durableMs, factsBefore], and then its facts. */
function violationsOfReport(writes, facts) {
  const [onFact, onLog, onChange] = [vi.fn(), vi.fn(), vi.fn()];
  const safety = new ClusterSafety({ onFact, onLog, onChange, onClient: vi.fn() });
  onLog.mock.lastCall[0]({
    node: 1,
    started: false,
    appliedIndex: 0,
    compactedIndex: 0,
    writes: writes.map(([fromIndex, term, durableMs, factsBefore]) => ({
      fromIndex,
      afterSnapshot: false,
      terms: [term],
      digests: [fromIndex],
      durableMs,
      factsBefore,
    })),
  });
  for (const [atMs, fact] of facts) onFact.mock.lastCall[0]({ node: 1, atMs, fact });
  onChange.mock.lastCall[0](1);
  return safety.report.violations.map(({ text }) => text);
}

const WON = { type: 'roleChanged', role: 'leader', term: 2, reason: 'electionWon' };
const DEPOSED = { type: 'roleChanged', role: 'follower', term: 3, reason: 'higherTerm' };
const IRRELEVANT = { type: 'timerFired', timer: 'heartbeat', deadlineMs: 0, lateMs: 0 };

it('a leader’s writes are checked in the order made, whatever their timestamps', () => {
  const writes = [
    [1, 2, 10, 1],
    [2, 2, 30, 1],
    [3, 2, 20, 1],
  ];
  expect(violationsOfReport(writes, [[5, WON]])).toEqual([]);
});

it.each([
  ['after', 3, 1, []],
  ['before', 2, 99, ['A, leader of term 2, replaced entry 1 of its log']],
])('an overwrite %s stepping down is judged by sequence, not by time', (_, factsBefore, atMs, expected) => {
  const writes = [
    [1, 2, 10, 1],
    [1, 1, atMs, factsBefore],
  ];
  const facts = [
    [5, WON],
    [15, IRRELEVANT],
    [20, DEPOSED],
  ];
  expect(violationsOfReport(writes, facts)).toEqual(expected);
});
