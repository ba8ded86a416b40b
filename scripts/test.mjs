import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureChromium } from './lib/chromium.mjs';
import { hasDesktop } from './lib/desktop.mjs';
import { findElectron } from './lib/electron.mjs';
import { hasPackaging } from './lib/packaging.mjs';
import { main, messageOf, ROOT } from './lib/project.mjs';
import { hasRedis } from './lib/redis.mjs';
import { setUp } from './lib/setup.mjs';
import { runStep, stepResult } from './lib/steps.mjs';
import { findSystems } from './lib/systems.mjs';
import { runVitest, sum, tallyLines } from './lib/tally.mjs';
import { timingLines } from './lib/timing.mjs';

/** @typedef {import('./lib/timing.mjs').Timed} Timed */
/** @typedef {import('./lib/tally.mjs').Tally & { files?: readonly Timed[] }} Result */

/** `--also="SCRIPT ARG…"` adds a Node script, or an npm command, that runs before the tests and counts as one test. */
const ALSO = '--also=';

/** @type {(Timed & Result)[]} */
const stages = [];

/** A signal ends the programs that are running, and no further stage starts. */
let isStopped = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => (isStopped = true));

await main(async () => {
  const words = process.argv.slice(2);
  const commands = words.filter((word) => word.startsWith(ALSO)).map((word) => word.slice(ALSO.length));
  const only = words.filter((word) => !word.startsWith(ALSO));
  await stage('install', () => setUp({ build: false }).then(() => sum([])));
  await (only.length === 0 ? sharingModules(() => runAll(commands)) : runOnly(only, commands));
  const total = sum(stages);
  const files = stages.flatMap((result) => result.files ?? []);
  await sayWhatWasNotRun();
  process.stdout.write(timingLines([...stages, { name: 'total', ms: performance.now() }], files));
  process.stdout.write(tallyLines(total));
  if (total.failures.length > 0) process.exitCode = 1;
});

/**
 * Lets the projects share their compiled modules. The folder lasts for one run, so nothing in it can be stale.
 *
 * @param {() => Promise<void>} work
 */
async function sharingModules(work) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-modules-'));
  process.env['RAFT_LAB_TEST_MODULES'] = folder;
  await work().finally(() => rm(folder, { recursive: true, force: true }));
}

/**
 * Tests of real nodes mostly wait, but need a processor when their timers fire. Tests that only compute run beside them
 * at a lower priority. An open window uses processor time for as long as its test lasts, so slowing `e2e` down adds work:
 * `window` gets only half of the processors. The tests that assert on real time run last, alone.
 *
 * @param {readonly string[]} commands
 */
async function runAll(commands) {
  const building = build();
  // The commands fill the processors, and would starve the tests that have a low priority.
  if (commands.length > 0 && (await building)) await runCommands(commands);
  const computing = runProjects(['window'], { lowPriority: true }, '--maxWorkers=50%').then(() =>
    runProjects(['unit', 'mocks'], { lowPriority: true }),
  );
  const isBuilt = await building;
  if (isBuilt) await runInChromium('e2e', ['--project=e2e']);
  if (isBuilt) await runProjects(['processes']);
  await computing;
  if (isBuilt) await runProjects(['realtime']);
}

/** @param {readonly string[]} only Vitest's arguments @param {readonly string[]} commands */
async function runOnly(only, commands) {
  if (!(await build())) return;
  await runCommands(commands);
  await runInChromium('tests', only);
}

/** @param {string} name @param {() => Promise<Result>} work */
async function stage(name, work) {
  const startMs = performance.now();
  const result = isStopped ? { passed: 0, failures: [`${name} was not run`] } : await work();
  stages.push({ ...result, name, ms: performance.now() - startMs });
  return result;
}

/** Resolves to whether the build succeeded. */
async function build() {
  const { failures } = await stage('build', async () =>
    stepResult('build', await setUp().then(() => null, messageOf)),
  );
  return failures.length === 0;
}

/**
 * Runs one command per processor at a time. The commands keep their priority, because they may have time limits.
 *
 * @param {readonly string[]} commands
 */
async function runCommands(commands) {
  const queue = commands.values();
  const work = async () => {
    for (const line of queue) await stage(line, () => runStep(line, line.split(' ')));
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/** @param {readonly string[]} names @param {{ lowPriority?: boolean }} [options] @param {string[]} flags Vitest's */
function runProjects(names, options, ...flags) {
  const args = [...names.map((name) => `--project=${name}`), ...flags];
  return stage(names.join(', '), () => runVitest(args, options));
}

/** @param {string} name @param {readonly string[]} args Vitest's arguments */
function runInChromium(name, args) {
  return stage(name, () =>
    ensureChromium().then(
      (chromium) => runVitest(args, { env: { CHROMIUM_PATH: chromium } }),
      (error) => ({ passed: 0, failures: [messageOf(error)] }),
    ),
  );
}

/** Names the tests whose requirements this machine lacks. vitest.config.ts excludes them by the same rules. */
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
