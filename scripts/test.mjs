import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { NO_CHROMIUM, requireChromium, workingChromium } from './lib/chromium.mjs';
import { findElectron, missingForElectron } from './lib/electron.mjs';
import { main, messageOf, ROOT, SetupError } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { runStep, stepResult } from './lib/steps.mjs';
import { skipsInWords, sum, tallyLines } from './lib/tally.mjs';
import { filesOf } from './lib/tiers.mjs';
import { processorTimeMs, timingLines } from './lib/timing.mjs';
import { projectsChosenBy, runVitest } from './lib/vitest.mjs';

/** @typedef {import('./lib/vitest.mjs').Result} Result */

const CORES = availableParallelism();

const words = process.argv.slice(2);
/** Vitest's own arguments, which choose tests of either tier. */
const only = words.filter((word) => !['--all', '--rest', '--no-desktop'].includes(word));
const tier = words.includes('--rest') ? 'rest' : words.includes('--all') || only.length > 0 ? '' : 'first';

/** @type {(import('./lib/timing.mjs').Timed & Result)[]} */
const stages = [];
/** The projects that have a file to run. @type {Set<string>} */
let chosen = new Set();
/** Printed at the end, where the reader of a long log finds them. @type {string[]} */
const omissions = [];

/** A signal ends the programs that are running, and no further stage starts. */
let isStopped = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => (isStopped = true));

await main(async () => {
  if (tier === 'rest' && only.length > 0) throw new SetupError('--rest takes no further arguments.', 2);
  // The projects share their compiled modules. The folder lasts for one run, so nothing in it can be stale.
  const modules = await mkdtemp(join(tmpdir(), 'raft-lab-modules-'));
  Object.assign(process.env, { RAFT_LAB_TEST_MODULES: modules, RAFT_LAB_TEST_TIER: tier });
  await runStages().finally(() => rm(modules, { recursive: true, force: true }));
  report();
});

/**
 * The schedule of every test run. Tests of real nodes mostly wait, but need a processor when their timers fire. Work
 * that only computes runs beside them at a lower priority. The tests that assert on real time run last, alone.
 */
async function runStages() {
  if (!(await stage('build', prepare))) return;
  const checking = runCommand('npm run check');
  await runCommand('npm exec -- raft-lab --version');
  // The compatibility check fills the processors, and would starve the tests that have a low priority.
  await runCommand('npm run compatibility');
  const computing = runProjects(['window', 'unit', 'mocks'], CORES, (args) =>
    runVitest(args, { lowPriority: true }),
  );
  // A browser and its lab keep more than one processor busy.
  await runProjects(['e2e'], Math.ceil(CORES / 4), inChromium);
  // The windows share one display, with its focus and its clipboard.
  await runProjects(['desktop'], 1, onDesktop);
  await runProjects(['processes'], CORES + 1, runVitest);
  await Promise.all([checking, computing]);
  // These tests wait nearly all the time.
  await runProjects(['realtime'], 2 * CORES, runVitest);
}

/** Resolves to whether the stage passed. @param {string} name @param {() => Promise<Result>} work */
async function stage(name, work) {
  const startMs = performance.now();
  const result = isStopped
    ? { passed: 0, failures: [`${name} was not run`] }
    : await work().catch((error) => stepResult(name, messageOf(error)));
  // A child's processor time is added when the child ends, so the time that no stage has yet belongs to this one.
  const processorMs = stages.reduce((ms, ended) => ms - ended.processorMs, processorTimeMs());
  stages.push({ ...result, name, elapsedMs: performance.now() - startMs, processorMs });
  return result.failures.length === 0;
}

async function prepare() {
  await setUp();
  chosen = await projectsChosenBy(only);
  return stepResult('build', null);
}

/** Runs a command of the second tier, which counts as one test. @param {string} line */
async function runCommand(line) {
  if (tier !== 'first' && only.length === 0) await stage(line, () => runStep(line, line.split(' ')));
}

/** @param {readonly string[]} projects @param {number} workers @param {(args: string[]) => Promise<Result>} start */
async function runProjects(projects, workers, start) {
  const names = projects.filter((name) => chosen.has(name));
  // `chosen` already reflects the caller's --project, which would otherwise run in every stage.
  const args = only.filter((word, at) => !/^--project\b/.test(word) && only[at - 1] !== '--project');
  if (!args.some((word) => /^--max-?workers\b/i.test(word))) args.push(`--maxWorkers=${workers}`);
  args.push(...names.map((name) => `--project=${name}`));
  if (names.length > 0) await stage(names.join(', '), () => start(args));
}

/** @param {string[]} args */
async function inChromium(args) {
  const chromium = await (tier === 'first' ? workingChromium() : requireChromium());
  if (chromium === null) return notRun(`the journey from the first screen to a CSV. ${NO_CHROMIUM}`);
  return runVitest(args, { env: { ...process.env, CHROMIUM_PATH: chromium } });
}

/** The desktop tests must run if they are the only ones chosen, or have a wrapper. @param {string[]} args */
async function onDesktop(args) {
  if (words.includes('--no-desktop'))
    return notRun('the desktop app (test/desktop), because of --no-desktop');
  const wrapper = process.env['RAFT_LAB_TEST_DESKTOP'];
  if (wrapper && (await findElectron(ROOT)) !== null) return runVitest(args, { wrapper });
  const missing = await missingForElectron(ROOT);
  if (missing === null) return runVitest(args);
  const omission = `the desktop app (test/desktop), as there is no ${missing} here`;
  return wrapper || chosen.size === 1 ? { passed: 0, failures: [omission] } : notRun(omission);
}

/** @param {string} what */
function notRun(what) {
  omissions.push(`not run: ${what}\n`);
  return sum([]);
}

function report() {
  for (const phrase of skipsInWords(stages.flatMap(({ skips }) => skips ?? []))) notRun(phrase);
  if (tier === 'first')
    notRun(`${filesOf('rest').length} slower test files, which \`npm run test:all\` runs`);
  const whole = { name: 'total', elapsedMs: performance.now(), processorMs: processorTimeMs() };
  const files = stages.flatMap((result) => result.files ?? []);
  const total = sum(stages);
  process.stdout.write(timingLines([...stages, whole], files) + omissions.join('') + tallyLines(total));
  if (total.failures.length > 0) process.exitCode = 1;
}
