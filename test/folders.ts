import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, onTestFinished } from 'vitest';

/** An empty folder for a test or its `beforeEach`. The folder is removed after the test's `afterEach` hooks. */
export const folderForTest = (): string => temporaryFolder(onTestFinished);

/** An empty folder for the tests of a file or a `describe`. Call this function outside of tests and hooks. */
export const folderForSuite = (): string => temporaryFolder(afterAll);

function temporaryFolder(atEnd: (remove: () => Promise<void>) => void): string {
  const path = mkdtempSync(join(tmpdir(), 'raft-lab-test-'));
  atEnd(() => rm(path, { recursive: true, force: true, maxRetries: 3 }));
  return path;
}
