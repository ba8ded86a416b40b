import { npm } from './install.mjs';
import { say } from './project.mjs';
import { run } from './run.mjs';

/** @typedef {import('./tally.mjs').Tally} Tally */

/** Reading extra certificates takes two thirds of Node's start, and no test needs them. */
export const FAST_NODE_START = { NODE_EXTRA_CA_CERTS: '' };

/** Reduces the work of V8's helper threads, for which a test run has no spare processor. */
export const BUSY_MACHINE_FLAGS = ['--max-inlined-bytecode-size-cumulative=150', '--no-parallel-scavenge'];

/** Node's flags for a program that allocates much: the default young generation of 16 MB is collected too often. */
export const COMPUTING_FLAGS = ['--no-parallel-scavenge', '--max-semi-space-size=64'];

/**
 * Runs a command that counts as one test, and shows its output only if it fails.
 *
 * @param {string} name
 * @param {readonly string[]} words a Node script or `npm`, and its arguments
 * @param {{ lowPriority?: boolean }} [options] as for `run`
 * @returns {Promise<Tally>}
 */
export async function runStep(name, words, options = {}) {
  let log = '';
  const piped = { ...options, onOutput: (/** @type {string} */ text) => (log += text) };
  const env = { ...process.env, ...FAST_NODE_START };
  const code = await (words[0] === 'npm'
    ? npm(words.slice(1), piped)
    : run(process.execPath, words, { ...piped, env }));
  return stepResult(name, code === 0 ? null : log);
}

/**
 * Reports the end of a step that counts as one test.
 *
 * @param {string} name
 * @param {string | null} failure the output of a failed step; null if the step passed
 * @returns {Tally}
 */
export function stepResult(name, failure) {
  say(failure === null ? `${name}: passed` : `${failure}\n${name}: failed`);
  return failure === null
    ? { passed: 1, failures: [] }
    : { passed: 0, failures: [`${name} (its output is above)`] };
}
