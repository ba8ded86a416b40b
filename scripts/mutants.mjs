import { MUTANTS } from '../test/node/raft/mutants.mjs';
import { main } from './lib/project.mjs';
import { run } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';

const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'unit'];
const CORE_TESTS = 'test/node/raft';
const TORTURE_TEST = 'test/node/torture.test.ts';

/**
 * Do the Raft core's tests fail when the core is wrong? Only the tests of `npm test` count. Words after the command
 * choose mutants by their names.
 */
await main(async () => {
  await setUp({ build: false });
  const wanted = process.argv.slice(2).join(' ');
  const mutants = MUTANTS.filter(({ name }) => name.includes(wanted));
  let survivors = 0;
  for (const { name, torture } of mutants) {
    const results = [];
    for (const tests of torture ? [CORE_TESTS, TORTURE_TEST] : [CORE_TESTS])
      results.push(await runTests(name, tests));
    const isFound = results.every((result) => result.isFound);
    if (!isFound) survivors += 1;
    process.stdout.write(`${isFound ? 'found   ' : 'SURVIVES'}  ${name}\n`);
    for (const { text } of results) process.stdout.write(`          ${text}\n`);
  }
  process.stdout.write(`${mutants.length - survivors} of ${mutants.length} found\n`);
  if (survivors > 0 || mutants.length === 0) process.exitCode = 1;
});

/**
 * @param {string} mutant
 * @param {string} tests
 */
async function runTests(mutant, tests) {
  let log = '';
  const env = { ...process.env, RAFT_MUTANT: mutant, RAFT_LAB_TEST_TIER: 'first', NO_COLOR: '1' };
  // A run with --bail can end without reporting any test, so only a complete run shows that a mutant survives.
  for (const flags of [['--bail=1'], []]) {
    await run(process.execPath, [...VITEST, ...flags, tests], { env, onOutput: (text) => (log += text) });
    const failed = /FAIL .*> (.*)/.exec(log);
    if (failed !== null) return { isFound: true, text: `by: ${failed[1]}` };
  }
  return { isFound: false, text: `not by ${tests}:\n${log}` };
}
