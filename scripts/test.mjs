import { ensureChromium } from './lib/chromium.mjs';
import { hasDesktop } from './lib/desktop.mjs';
import { findElectron } from './lib/electron.mjs';
import { hasPackaging } from './lib/packaging.mjs';
import { main, ROOT, say } from './lib/project.mjs';
import { hasRedis } from './lib/redis.mjs';
import { run } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';
import { findSystems } from './lib/systems.mjs';
import { runVitest, sum, tallyLines } from './lib/tally.mjs';

/** @typedef {import('./lib/tally.mjs').Tally} Tally */

/** All at the same time, the build beside them: each keeps no more than one processor busy. */
const CHECKS = /** @type {const} */ ([
  ['types', 'node_modules/vue-tsc/bin/vue-tsc.js', '--noEmit'],
  ['lint', 'scripts/lint.mjs'],
  ['format', 'node_modules/prettier/bin/prettier.cjs', '--check', '--log-level=warn', '.'],
]);

/** `--also="SCRIPT ARG…"` adds a Node script that runs after the build and counts as one test. */
const ALSO = '--also=';

await main(async () => {
  const words = process.argv.slice(2);
  const scripts = words.filter((word) => word.startsWith(ALSO)).map((word) => word.slice(ALSO.length));
  const only = words.filter((word) => !word.startsWith(ALSO));
  await setUp({ build: false });
  const [checks, build] = await Promise.all([only.length === 0 ? runChecks() : [], buildStep()]);
  const isBuilt = build.failures.length === 0;
  const extra = isBuilt ? await runScripts(scripts) : [];
  const tests = isBuilt ? await runTests(only) : sum([]);
  const total = sum([...checks, build, ...extra, tests]);
  await sayWhatWasNotRun();
  process.stdout.write(tallyLines(total));
  if (total.failures.length > 0) process.exitCode = 1;
});

function runChecks() {
  return Promise.all(CHECKS.map(([name, ...command]) => check(name, command)));
}

/** All at the same time, and before the tests that measure time. @param {readonly string[]} scripts */
function runScripts(scripts) {
  return Promise.all(scripts.map((script) => check(script, script.split(' '))));
}

/** Counts as one; what it has to say is shown when it fails. @param {string} name @param {readonly string[]} command */
async function check(name, command) {
  let log = '';
  const code = await run(process.execPath, command, { onOutput: (text) => (log += text) });
  say(code === 0 ? `${name}: passed` : `${log}\n${name}: failed`);
  return count(name, code === 0);
}

async function buildStep() {
  try {
    await setUp();
    say('build: passed');
    return count('build', true);
  } catch (error) {
    say(`${error instanceof Error ? error.message : String(error)}\nbuild: failed`);
    return count('build', false);
  }
}

/** All of vitest, or the files named on the command line. @param {readonly string[]} only */
async function runTests(only) {
  try {
    const chromium = await ensureChromium();
    return await runVitest(only, { env: { ...process.env, CHROMIUM_PATH: chromium } });
  } catch (error) {
    return { passed: 0, failures: [error instanceof Error ? error.message : String(error)] };
  }
}

/** What needs more than every machine has. vitest.config.ts leaves its tests out by the same rules. */
async function sayWhatWasNotRun() {
  if (!hasRedis())
    process.stdout.write('not run: sweeps on several machines, as there is no redis-server here\n');
  if (!hasPackaging()) {
    process.stdout.write(
      'not run: the app as it is installed (`npm run package -- --check` fetches what it needs)\n',
    );
  }
  if ((await findElectron(ROOT)) === null) process.stdout.write('not run: no Electron binary here\n');
  else if (!hasDesktop()) process.stdout.write('not run: Electron is here, but no display for its window\n');
  for (const [system, path] of findSystems()) {
    if (path === null)
      process.stdout.write(`not run: tests with real ${system}, which is not installed here\n`);
  }
}

/** @param {string} name @param {boolean} passed @returns {Tally} */
function count(name, passed) {
  return passed ? { passed: 1, failures: [] } : { passed: 0, failures: [`${name} (its output is above)`] };
}
