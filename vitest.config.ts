import { realpathSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { missingForElectron } from './scripts/lib/electron.mjs';
import { mutate } from './scripts/lib/mutate.mjs';
import { hasPackaging } from './scripts/lib/packaging.mjs';
import { ROOT } from './scripts/lib/project.mjs';
import { BUSY_MACHINE_FLAGS, COMPUTING_FLAGS, FAST_NODE_START } from './scripts/lib/steps.mjs';
import { filesOf } from './scripts/lib/tiers.mjs';

/** What needs Electron's binary and a display; where they are not, the run says so. */
const electronOnly = (await missingForElectron(ROOT)) === null ? [] : ['test/desktop/**'];

/** What puts installers together, with packages that a clone does without. */
const packagingOnly = hasPackaging() ? [] : ['test/desktop/packaged.test.ts'];

/**
 * The temporary folder is behind a link on macOS, and may have a short name on Windows. Tests get the real path, which
 * is the one that Electron and `process.cwd` report.
 */
const TEMPORARY_FOLDER = realpathSync.native(tmpdir());

/**
 * Time limits only end what hangs, because a busy machine may take long over any test. The limit of a wait is shorter
 * than that of its test, so that the failure says what was awaited.
 */
const EVERY_PROJECT = {
  testTimeout: 480_000,
  hookTimeout: 240_000,
  expect: { poll: { timeout: 60_000 }, requireAssertions: true },
  env: { ...FAST_NODE_START, TMPDIR: TEMPORARY_FOLDER, TEMP: TEMPORARY_FOLDER },
  execArgv: BUSY_MACHINE_FLAGS,
};

/** The projects that only compute share one worker per processor. */
const COMPUTING = { ...EVERY_PROJECT, execArgv: COMPUTING_FLAGS };

const CORES = availableParallelism();

/** Set by `npm run mutants`. */
const mutant = process.env['RAFT_MUTANT'];

/** Set by `npm test`: a new folder in which its projects share their compiled modules. */
const modules = process.env['RAFT_LAB_TEST_MODULES'];

/** Set by `npm test` and `npm run mutants`. Without it, both tiers run. */
const tier = process.env['RAFT_LAB_TEST_TIER'];
const otherTier = tier === undefined ? [] : filesOf(tier === 'first' ? 'rest' : 'first');

/** The projects that run in Node have the same plugins, because only then do they share compiled modules. */
const plugins = [mutant !== undefined && mutate(mutant)];

/** Tests that put other modules in the place of the product's (`vi.mock`). */
const WITH_MOCKS = 'test/**/*.mocks.test.ts';

/**
 * CONTRIBUTING.md describes the projects. One Vitest runs them in their `groupOrder`; scripts/test.mjs starts several,
 * so that the groups overlap.
 */
export default defineConfig({
  test: {
    // Vitest would leave one processor to itself: half of a small machine.
    maxWorkers: CORES,
    ...(modules !== undefined && { experimental: { fsModuleCache: true, fsModuleCachePath: modules } }),
    tags: [
      { name: 'slow', description: 'Left out of `npm test`.' },
      { name: 'essential', description: 'Part of `npm test`, although it starts nodes or a browser.' },
    ],
    projects: [
      {
        plugins,
        test: {
          name: 'unit',
          include: ['test/{shared,node,lab,service,tools,main,conformance,scripts}/**/*.test.ts'],
          exclude: [WITH_MOCKS, ...otherTier],
          isolate: false,
          setupFiles: ['test/fineTimers.ts'],
          ...COMPUTING,
        },
      },
      {
        plugins,
        test: {
          name: 'mocks',
          include: [WITH_MOCKS],
          exclude: otherTier,
          ...COMPUTING,
        },
      },
      {
        plugins: [vue()],
        test: {
          name: 'window',
          include: ['test/renderer/**/*.test.ts'],
          exclude: otherTier,
          environment: 'happy-dom',
          setupFiles: ['test/renderer/withoutDevtools.ts'],
          isolate: false,
          ...COMPUTING,
        },
      },
      {
        plugins,
        test: {
          name: 'processes',
          include: ['test/processes/**/*.test.ts'],
          exclude: otherTier,
          sequence: { groupOrder: 1 },
          maxWorkers: CORES + 1,
          isolate: false,
          ...EVERY_PROJECT,
        },
      },
      {
        plugins,
        test: {
          name: 'e2e',
          include: ['test/e2e/**/*.test.ts'],
          exclude: otherTier,
          sequence: { groupOrder: 2 },
          // A browser and its lab keep more than one processor busy.
          maxWorkers: Math.ceil(CORES / 4),
          isolate: false,
          ...EVERY_PROJECT,
        },
      },
      {
        plugins,
        test: {
          name: 'desktop',
          include: ['test/desktop/**/*.test.ts'],
          exclude: [...electronOnly, ...packagingOnly, ...otherTier],
          sequence: { groupOrder: 3 },
          // The windows share one display, with its focus and its clipboard.
          maxWorkers: 1,
          isolate: false,
          ...EVERY_PROJECT,
        },
      },
      {
        plugins,
        test: {
          name: 'realtime',
          include: ['test/realtime/**/*.test.ts'],
          exclude: otherTier,
          sequence: { groupOrder: 4 },
          // These tests wait nearly all the time.
          maxWorkers: 2 * CORES,
          isolate: false,
          ...EVERY_PROJECT,
        },
      },
    ],
  },
});
