import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** @param path relative to test/fixtures */
export function fixturePath(path: string): string {
  return join(import.meta.dirname, 'fixtures', path);
}

/** The text of a file. @param path relative to test/fixtures */
export function sampleInput(path: string): string {
  return readFileSync(fixturePath(path), 'utf8');
}

/**
 * A path in the third-party data that RAFT_LAB_TEST_DATA names, or null when the variable is not set. The path is not
 * checked: once the variable is set, missing data fails the test instead of skipping it.
 */
export function thirdPartyPath(path: string): string | null {
  const folder = process.env['RAFT_LAB_TEST_DATA'];
  return folder ? resolve(folder, path) : null;
}
