import { randomUUID } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT } from './project.mjs';
import { run } from './run.mjs';
import { COMPUTING_FLAGS } from './steps.mjs';

/**
 * @typedef {object} Details
 * @property {readonly import('./timing.mjs').Timed[]} [files]
 * @property {readonly (string | null)[]} [skips] per skipped test, the requirement of test/needs.ts that is missing
 * @typedef {import('./tally.mjs').Tally & Details} Result
 */

const VITEST = 'node_modules/vitest/vitest.mjs';

/**
 * The projects in which Vitest's arguments choose at least one file.
 *
 * @param {readonly string[]} args
 * @throws {Error} if Vitest refuses the arguments, or finds no file
 */
export async function projectsChosenBy(args) {
  let listed = '';
  const code = await run(process.execPath, [VITEST, 'list', ...args, '--filesOnly'], {
    onOutput: (text) => (listed += text),
  });
  const projects = new Set(listed.match(/(?<=^\[)\w+(?=\] )/gm));
  if (code !== 0 || projects.size === 0)
    throw new Error(listed.trim() || `No test file matches: ${args.join(' ')}`);
  return projects;
}

/**
 * Runs Vitest with its output shown. A run that leaves no result counts as one failure, and so does a run that fails
 * outside of any file, as with an unhandled error.
 *
 * @param {readonly string[]} args
 * @param {Parameters<typeof run>[2] & { wrapper?: string }} [options] as for `run`; `wrapper` is a program that runs
 *   the command in its arguments
 * @returns {Promise<Result>}
 */
export async function runVitest(args, { wrapper, ...options } = {}) {
  // .ci/on-desktop may run on a copy of the clone, and brings back only this folder.
  const path = `test-artifacts/result-${randomUUID()}.json`;
  const reporting = ['--reporter=./scripts/lib/progressReporter.mjs', `--outputFile=${path}`];
  const words = [...COMPUTING_FLAGS, VITEST, 'run', ...args, ...reporting];
  const code = await (wrapper === undefined
    ? run(process.execPath, words, options)
    : run(wrapper, [process.execPath, ...words], options));
  const text = await readFile(join(ROOT, path), 'utf8').catch(() => null);
  if (text === null) return { passed: 0, failures: [`Vitest left no result (exit code ${code})`] };
  await rm(join(ROOT, path));
  /** @type {Result} */
  const result = JSON.parse(text);
  if (code === 0 || result.failures.length > 0) return result;
  return {
    ...result,
    failures: [`no test, but Vitest ended with exit code ${code}: its output above says why`],
  };
}
