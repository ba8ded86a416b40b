import { expect } from 'vitest';
import { RaftChecker } from '../../../src/lab/safety/raftChecker';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import { resultsOf, type SafetyVerdict } from '../../../src/shared/safety/safetyReport';
import type { SafetyProperty, Violation } from '../../../src/shared/safety/violation';

/** Checks events as a whole trace. */
export function check(events: readonly RaftEvent[], members?: readonly string[]): RaftChecker {
  const checker = new RaftChecker({ isTrace: true, members });
  for (const event of events) {
    const problem = checker.contradiction(event);
    if (problem !== null) throw new Error(problem);
    checker.take(event);
  }
  checker.end();
  return checker;
}

/** Checks events as they would come from a running cluster. */
export function checkLive(events: readonly RaftEvent[]): RaftChecker {
  const checker = new RaftChecker();
  for (const event of events) checker.take(event);
  return checker;
}

export type Verdicts = Partial<Record<SafetyProperty, SafetyVerdict>>;

export function verdictsOf({ checked, incomplete, violations }: RaftChecker): Verdicts {
  const results = resultsOf({
    checked: { ...checked, linearizability: 0 },
    undecided: 0,
    incomplete,
    violations,
  });
  return Object.fromEntries(results.map(({ property, verdict }) => [property, verdict]));
}

/** In alphabetical order. */
export function violated({ violations }: RaftChecker): SafetyProperty[] {
  return [...new Set(violations.map(({ property }) => property))].sort();
}

/** The violation of that property. The few events that it names show it again, alone. */
export function violationOf(checker: RaftChecker, property: SafetyProperty): Violation {
  const found = checker.violations.find((violation) => violation.property === property);
  if (found === undefined)
    throw new Error(`no violation of ${property}: ${JSON.stringify(checker.violations)}`);
  const events = found.events.filter((event) => 'node' in event);
  const again = check(events).violations.find((violation) => violation.property === property);
  expect(again).toMatchObject({ term: found.term, index: found.index, text: found.text });
  return found;
}
