import { realpathSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { mutate } from './scripts/lib/mutate.mjs';
import { BUSY_MACHINE_FLAGS, COMPUTING_FLAGS, FAST_NODE_START } from './scripts/lib/steps.mjs';
import { filesOf } from './scripts/lib/tiers.mjs';

/**
 * The temporary folder is behind a link on macOS, and may have a short name on Windows. Tests get the real path, which
 * is the one that Electron and `process.cwd` report.
 */
const TEMPORARY_FOLDER = realpathSync.native(tmpdir());

/** Set by `npm test` and `npm run mutants`. Without a tier, both run. */
const tier = process.env['RAFT_LAB_TEST_TIER'];
const otherTier = tier ? filesOf(tier === 'first' ? 'rest' : 'first') : [];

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
  exclude: otherTier,
  isolate: false,
  restoreMocks: true,
  setupFiles: ['test/processorTime.ts', 'test/seededRuns.ts'],
};

const COMPUTING = { ...EVERY_PROJECT, execArgv: COMPUTING_FLAGS };

/** Set by `npm run mutants`. */
const mutant = process.env['RAFT_MUTANT'];

/** Set by `npm test`: a new folder in which its projects share their compiled modules. */
const modules = process.env['RAFT_LAB_TEST_MODULES'];

/** The projects that run in Node have the same plugins, because only then do they share compiled modules. */
const plugins = [mutant !== undefined && mutate(mutant)];

/** Tests that put other modules in the place of the product's (`vi.mock`). */
const WITH_MOCKS = 'test/**/*.mocks.test.ts';

/** CONTRIBUTING.md describes the projects, and scripts/test.mjs schedules them. */
export default defineConfig({
  test: {
    // Vitest would leave one processor to itself: half of a small machine.
    maxWorkers: availableParallelism(),
    ...(modules !== undefined && { fsModuleCache: true, fsModuleCachePath: modules }),
    tags: [
      { name: 'slow', description: 'Left out of `npm test`.' },
      { name: 'essential', description: 'Part of `npm test`, although it starts nodes or a browser.' },
    ],
    projects: [
      {
        plugins,
        test: {
          ...COMPUTING,
          name: 'unit',
          include: ['test/{shared,node,lab,service,tools,main,conformance,scripts}/**/*.test.ts'],
          exclude: [WITH_MOCKS, ...otherTier],
          setupFiles: [...COMPUTING.setupFiles, 'test/fineTimers.ts'],
        },
      },
      { plugins, test: { ...COMPUTING, name: 'mocks', include: [WITH_MOCKS], isolate: true } },
      {
        plugins: [vue()],
        test: {
          ...COMPUTING,
          name: 'window',
          include: ['test/renderer/**/*.test.ts'],
          environment: 'happy-dom',
          setupFiles: [
            ...COMPUTING.setupFiles,
            'test/renderer/withoutDevtools.ts',
            'test/renderer/asWindow.ts',
          ],
        },
      },
      ...['processes', 'e2e', 'desktop', 'realtime'].map((name) => ({
        plugins,
        test: { ...EVERY_PROJECT, name, include: [`test/${name}/**/*.test.ts`] },
      })),
    ],
  },
});
