import { availableParallelism } from 'node:os';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { hasDesktop } from './scripts/lib/desktop.mjs';
import { findElectron } from './scripts/lib/electron.mjs';
import { mutate } from './scripts/lib/mutate.mjs';
import { hasPackaging } from './scripts/lib/packaging.mjs';
import { ROOT } from './scripts/lib/project.mjs';
import { hasRedis } from './scripts/lib/redis.mjs';

/** What needs Electron's binary and a display; where they are not, npm test says that it was not run. */
const electronOnly =
  (await findElectron(ROOT)) !== null && hasDesktop() ? [] : ['test/e2e/electronSmoke.test.ts'];

/** What puts installers together, with packages that a clone does without. */
const packagingOnly = hasPackaging() ? [] : ['test/e2e/packaged.test.ts'];

/** What shares sweeps by a real Redis. */
const redisOnly = hasRedis() ? [] : ['test/lab/distribution/sharedSweep.test.ts'];

/**
 * None of these tests is about wall time: a busy machine may take long over them. A limit only ends what hangs: first a
 * wait within a test, which can say what it waited for, then the test.
 */
const UNHURRIED = { testTimeout: 240_000, hookTimeout: 240_000, expect: { poll: { timeout: 60_000 } } };

/** Not for `processes` and `e2e`, where a wait that can time out is an assertion too. */
const MUST_ASSERT = { ...UNHURRIED, expect: { ...UNHURRIED.expect, requireAssertions: true } };

/** Set by `npm run mutants`. */
const mutant = process.env['RAFT_MUTANT'];

/** Tests that put other modules in the place of the product's (`vi.mock`). */
const WITH_MOCKS = 'test/**/*.mocks.test.ts';

/**
 * `unit` needs nothing but Node, and its files share what is loaded, to be quick; `mocks` has those
 * that replace modules, each with modules of its own; `window` mounts components under happy-dom; `processes` forks real
 * nodes; `e2e` drives the built window in a real Chromium. The last two measure real time, so they wait for the others,
 * and their files run one after another.
 */
export default defineConfig({
  test: {
    // Vitest would leave one processor to itself: half of a small machine.
    maxWorkers: availableParallelism(),
    tags: [{ name: 'slow', description: 'Left out of `npm run test:quick`.' }],
    projects: [
      {
        plugins: mutant === undefined ? [] : [mutate(mutant)],
        test: {
          name: 'unit',
          include: ['test/{shared,node,lab,main,conformance,scripts}/**/*.test.ts'],
          exclude: [...redisOnly, WITH_MOCKS],
          isolate: false,
          setupFiles: ['test/fineTimers.ts'],
          ...MUST_ASSERT,
        },
      },
      {
        test: {
          name: 'mocks',
          include: [WITH_MOCKS],
          ...MUST_ASSERT,
        },
      },
      {
        plugins: [vue()],
        test: {
          name: 'window',
          include: ['test/renderer/**/*.test.ts'],
          environment: 'happy-dom',
          ...MUST_ASSERT,
        },
      },
      {
        test: {
          name: 'processes',
          include: ['test/{processes,realtime}/**/*.test.ts'],
          sequence: { groupOrder: 1 },
          fileParallelism: false,
          ...UNHURRIED,
        },
      },
      {
        test: {
          name: 'e2e',
          include: ['test/e2e/**/*.test.ts'],
          exclude: [...electronOnly, ...packagingOnly],
          sequence: { groupOrder: 2 },
          fileParallelism: false,
          ...UNHURRIED,
        },
      },
    ],
  },
});
