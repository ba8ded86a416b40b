import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nextCommitIndex } from '../../src/node/raft/commit';
import {
  caseFilesIn,
  conformanceFolders,
  isKind,
  parseCommitRuleCase,
  parseNodeCase,
  parseReconcileCase,
  parseScenarioCase,
  PUBLISHED_CASES,
  readCaseFile,
  type Kind,
} from './cases';
import { runNodeCase } from './node';
import { runReconcileCase } from './reconcile';
import { runScenarioCase } from './scenario';
import { needs } from '../needs';

const runners: Record<Kind, (raw: unknown) => void> = {
  node: (raw) => {
    runNodeCase(parseNodeCase(raw));
  },
  'commit-rule': (raw) => {
    const { matchIndex, log, currentTerm, commitIndex, expect: expected } = parseCommitRuleCase(raw);
    const termAt = (index: number): number => log[index - 1] ?? 0;
    expect(nextCommitIndex(matchIndex, termAt, currentTerm, commitIndex)).toBe(expected);
  },
  reconcile: (raw) => {
    runReconcileCase(parseReconcileCase(raw));
  },
  scenario: (raw) => {
    runScenarioCase(parseScenarioCase(raw));
  },
};

/** What cannot be read is a failure of its own, and the other cases run. */
function orFail<T>(title: string, read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    it(title, () => {
      throw error;
    });
    return null;
  }
}

it('the published conformance cases are among those below', needs('RAFT_LAB_TEST_DATA'), () => {
  expect(conformanceFolders()).toContain(PUBLISHED_CASES);
});

for (const folder of conformanceFolders()) {
  describe(basename(folder), () => {
    for (const path of orFail('there are cases', () => caseFilesIn(folder)) ?? []) {
      describe(basename(path), () => {
        const file = orFail('is a file of cases', () => readCaseFile(path));
        if (file === null) return;
        it.each(file.cases)('$title', ({ raw }) => {
          if (!isKind(file.kind)) throw new Error(`no runner for cases of kind "${file.kind}"`);
          runners[file.kind](raw);
        });
      });
    }
  });
}
