import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { NO_CHROMIUM, requireChromium, workingChromium } from './lib/chromium.mjs';
import { missingForElectron } from './lib/electron.mjs';
import { hasPackaging } from './lib/packaging.mjs';
import { main, messageOf, ROOT, SetupError } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { runStep, stepResult } from './lib/steps.mjs';
import { runVitest, skipsInWords, sum, tallyLines } from './lib/tally.mjs';
import { filesOf } from './lib/tiers.mjs';
import { timingLines } from './lib/timing.mjs';

/** @typedef {import('./lib/tiers.mjs').Tier} Tier */
/** @typedef {import('./lib/timing.mjs').Timed} Timed */
/** @typedef {{ files?: readonly Timed[], skips?: readonly (string | null)[] }} Details */
/** @typedef {import('./lib/tally.mjs').Tally & Details} Result */

/** What `npm run test:all` runs besides Vitest. Each command counts as one test. */
const COMMANDS = ['npm run check', 'npm exec -- raft-lab --version', 'npm run compatibility'];

/** @type {(Timed & Result)[]} */
const stages = [];

/** Printed at the end, where the reader of a long log finds them. @type {string[]} */
const omissions = [];
const notRun = (/** @type {string} */ what) => omissions.push(`not run: ${what}\n`);

/** A signal ends the programs that are running, and no further stage starts. */
let isStopped = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => (isStopped = true));

const words = process.argv.slice(2);
/** `.ci/run` leaves the desktop tests out, and then runs them on a display of their own. */
const wantsDesktop = !words.includes('--no-desktop');
const missingForDesktop = await missingForElectron(ROOT);

await main(async () => {
  const only = words.filter((word) => !['--all', '--rest', '--no-desktop'].includes(word));
  /** @type {Tier[]} */
  const tiers = words.includes('--rest') ? ['rest'] : words.includes('--all') ? ['first', 'rest'] : ['first'];
  if (words.includes('--rest') && only.length > 0)
    throw new SetupError('--rest takes no further arguments.', 2);
  await stage('install', () => setUp({ build: false }).then(() => sum([])));
  await (only.length === 0 ? sharingModules(() => runTiers(tiers)) : runOnly(only));
  const total = sum(stages);
  const files = stages.flatMap((result) => result.files ?? []);
  for (const phrase of skipsInWords(stages.flatMap(({ skips }) => skips ?? []))) notRun(phrase);
  if (only.length > 0 || tiers.includes('rest')) sayWhatIsMissing();
  else notRun(`${filesOf('rest').length} slower test files, which \`npm run test:all\` runs`);
  process.stdout.write(timingLines([...stages, { name: 'total', ms: performance.now() }], files));
  process.stdout.write(omissions.join('') + tallyLines(total));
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

/** @param {readonly Tier[]} tiers */
async function runTiers(tiers) {
  const building = build();
  for (const tier of tiers) await runTier(tier, building);
}

/**
 * Tests of real nodes mostly wait, but need a processor when their timers fire. Tests that only compute run beside them
 * at a lower priority. The tests that assert on real time run last, alone.
 *
 * @param {Tier} tier
 * @param {Promise<boolean>} building
 */
async function runTier(tier, building) {
  const env = { RAFT_LAB_TEST_TIER: tier };
  // The commands fill the processors, and would starve the tests that have a low priority.
  if (tier === 'rest' && (await building)) await runCommands();
  const computing = runProjects(['window', 'unit', 'mocks'], { env, lowPriority: true });
  const isBuilt = await building;
  if (isBuilt) await runInChromium(env, { isOptional: tier === 'first' });
  if (isBuilt && tier === 'rest' && wantsDesktop && missingForDesktop === null)
    await runProjects(['desktop'], { env });
  if (isBuilt) await runProjects(['processes'], { env });
  await computing;
  const hasRealtime = filesOf(tier).some((path) => path.startsWith('test/realtime/'));
  if (isBuilt && hasRealtime) await runProjects(['realtime'], { env });
}

/** Runs the tests that Vitest's arguments choose, whatever their tier. @param {readonly string[]} only */
async function runOnly(only) {
  if (await build()) await stage('tests', () => runVitest(only, { env: { RAFT_LAB_TEST_TIER: undefined } }));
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

/** Runs one command per processor at a time. The commands keep their priority, because they may have time limits. */
async function runCommands() {
  const queue = COMMANDS.values();
  const work = async () => {
    for (const line of queue) await stage(line, () => runStep(line, line.split(' ')));
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/** @param {readonly string[]} names @param {Parameters<typeof runVitest>[1]} options */
function runProjects(names, options) {
  const args = names.map((name) => `--project=${name}`);
  return stage(names.join(', '), () => runVitest(args, options));
}

/** @param {NodeJS.ProcessEnv} env @param {{ isOptional: boolean }} options whether a missing browser is no failure */
function runInChromium(env, { isOptional }) {
  return stage('e2e', () =>
    (isOptional ? workingChromium() : requireChromium()).then(
      (chromium) => {
        if (chromium !== null)
          return runVitest(['--project=e2e'], { env: { ...env, CHROMIUM_PATH: chromium } });
        notRun(`the journey from the first screen to a CSV. ${NO_CHROMIUM}`);
        return sum([]);
      },
      (error) => ({ passed: 0, failures: [messageOf(error)] }),
    ),
  );
}

/** Names the tests whose requirements this machine lacks. vitest.config.ts excludes them by the same rules. */
function sayWhatIsMissing() {
  if (wantsDesktop && missingForDesktop !== null)
    notRun(`the desktop app (test/desktop), as there is no ${missingForDesktop} here`);
  else if (wantsDesktop && !hasPackaging())
    notRun('the app as it is installed (`npm run package -- --check` fetches what it needs)');
}
