import { expect, it } from 'vitest';
import { SafetyOfRun } from '../../../src/lab/processes/runSafety';
import { SafetyChecker } from '../../../src/lab/safety/safetyChecker';
import { countsOf, runSafetyInWords, verdictOf } from '../../../src/shared/safety/safetyReport';
import { leads, voted, wrote } from './raftEvents';

function voteTwice(checker: SafetyChecker, fromTerm: number, toTerm: number): void {
  for (let term = fromTerm; term <= toTerm; term += 1)
    for (const candidate of ['A', 'B']) checker.take(voted('C', term, candidate));
}

function runOn(safety: SafetyChecker): SafetyOfRun {
  const run = new SafetyOfRun();
  run.add({ safety });
  return run;
}

it('the checker lists a property’s first violation even if the list is full, and counts all', () => {
  const checker = new SafetyChecker();
  voteTwice(checker, 1, 25);
  for (const node of ['A', 'B']) checker.take(leads(node, 25));
  const { report } = checker;
  expect(verdictOf(report, 'electionSafety')).toBe('violated');
  expect(report.violations.at(-1)?.text).toBe('A and B both became leader of term 25');
  expect(countsOf(report)).toMatchObject({ violations: 26, listed: 21 });
});

it('the checker lists Raft and client violations in order of discovery', () => {
  const checker = new SafetyChecker();
  for (let i = 0; checker.report.violations.length === 0 && i < 10_000; i += 1) {
    checker.take({ type: 'called', client: 'c', operation: { type: 'get', key: 'x' } });
    checker.take({ type: 'answered', client: 'c', value: 'never written' });
  }
  voteTwice(checker, 1, 1);
  expect(checker.report.violations.map(({ property }) => property)).toEqual(['linearizability', 'oneVote']);
});

it('a later run reports violations that the full list has no room for', () => {
  const checker = new SafetyChecker();
  voteTwice(checker, 1, 20);
  const run = runOn(checker);
  voteTwice(checker, 21, 22);
  expect(verdictOf(run.result, 'oneVote')).toBe('violated');
  expect(runSafetyInWords(run.result)).toBe(
    '1 violation: One Vote was violated 2 more times (before this run: C voted for A and for B in term 20)',
  );
});

it('a later run reports an earlier violation only if it recurs', () => {
  const checker = new SafetyChecker();
  for (const event of [wrote('A', 1, '1a'), wrote('B', 1, '1b')]) checker.take(event);
  const run = runOn(checker);
  expect(run.result.violations).toEqual([]);
  for (const event of [wrote('A', 2, '1c'), wrote('B', 2, '1d')]) checker.take(event);
  expect(checker.report.violations).toHaveLength(1);
  expect(verdictOf(run.result, 'logMatching')).toBe('violated');
});
