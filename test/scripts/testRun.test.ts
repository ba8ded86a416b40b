// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { skipsInWords, sum, tallyLines } from '../../scripts/lib/tally.mjs';
import { timingLines } from '../../scripts/lib/timing.mjs';
import { projectsChosenBy, runVitest } from '../../scripts/lib/vitest.mjs';
import { needs } from '../needs';
import { folderForTest } from '../folders';

/** Runs Vitest on test files with the given texts, by name. */
async function resultOf(files: Record<string, string>) {
  const root = folderForTest();
  const test = { root, globals: true, isolate: false, setupFiles: [join(ROOT, 'test/processorTime.ts')] };
  const config = join(root, 'config.mjs');
  await writeFile(config, `export default ${JSON.stringify({ test: { projects: [{ test }] } })};`);
  for (const [name, text] of Object.entries(files)) await writeFile(join(root, `${name}.test.mjs`), text);
  return runVitest([`--config=${config}`, '--maxWorkers=1', '--testTimeout=0'], { stdio: 'ignore' });
}

it('counts failed tests, files that fail outside of a test, and skipped tests per reason', async () => {
  const { passed, failures, skips } = await resultOf({
    hook: `beforeAll(() => { throw new Error('no browser'); }); it('opens', () => {});`,
    load: `throw new Error('no module\\nat all');`,
    some: `it('passes', () => {});
      describe('a log', () => { for (const n of [2, 3]) it('is whole', () => expect(1).toEqual(n)); });
      for (const missing of ['etcd', 'fish', 'etcd']) it('needs', { skip: true, meta: { missing } }, () => {});`,
  });
  expect([passed, ...failures.toSorted()]).toEqual([
    1,
    'hook.test.mjs: no browser',
    'load.test.mjs: no module',
    'some.test.mjs > a log > is whole: expected 1 to deeply equal 2',
    'some.test.mjs > a log > is whole: expected 1 to deeply equal 3',
  ]);
  expect(skipsInWords(skips).sort()).toEqual([
    '1 test left out by a filter, by `skip` or after a failure',
    '1 test that needs fish',
    '2 tests that need etcd',
  ]);
});

it('an error outside of any test is a failure', async () => {
  const stray = `it('passes', () => new Promise((end) => { Promise.reject(new Error()); setTimeout(end); }));`;
  expect(await resultOf({ stray })).toMatchObject({
    passed: 1,
    failures: [expect.stringContaining('exit code 1')],
  });
});

it('a file whose worker dies is named', async () => {
  const { failures } = await resultOf({ dies: `it('dies', () => process.kill(process.pid, 'SIGKILL'));` });
  expect(failures).toEqual([expect.stringMatching(/^dies\.test\.mjs: /)]);
});

it('a run without a result is a failure, whatever its exit code', needs('POSIX'), async () => {
  expect((await runVitest([], { wrapper: 'true' })).failures).toEqual([
    'Vitest left no result (exit code 0)',
  ]);
});

it('a file’s processor time includes its child processes, and no waiting', needs('Linux'), async () => {
  const { files } = await resultOf({
    computes: `import { execFileSync } from 'node:child_process';
      it('passes', () => {});
      afterAll(() => void execFileSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 6e5);']), 0);`,
    waits: `it('waits', () => new Promise((end) => setTimeout(end, 1000)));`,
  });
  const isCostly = Object.fromEntries(files.map(({ name, processorMs }) => [name, processorMs > 550]));
  expect(isCostly).toEqual({ 'computes.test.mjs': true, 'waits.test.mjs': false });
});

it('paths choose their projects, and a path without tests is refused', async () => {
  expect(await projectsChosenBy(['test/realtime', 'test/scripts'])).toEqual(new Set(['realtime', 'unit']));
  await expect(projectsChosenBy(['test/nothing'])).rejects.toThrow('No test file matches: test/nothing');
});

it('the times name the processor, each stage, and the ten files with the most processor time', () => {
  const files = [3, 11, 1, 7, 5, 9, 2, 12, 4, 10, 6, 8].map((seconds) => ({
    name: `${seconds}.test.ts`,
    processorMs: 1000 * seconds,
    elapsedMs: 1000 * (100 - seconds),
  }));
  const lines = timingLines([{ name: 'build', processorMs: 9000, elapsedMs: 14_600 }], files);
  expect(lines).toContain(cpus()[0].model.trim());
  expect(lines).toMatch(/ 9 s +15 s +build\n/);
  expect(lines.match(/\d+(?=\.test)/g).map(Number)).toEqual([12, 11, 10, 9, 8, 7, 6, 5, 4, 3]);
});

it('a run ends with the failures of every stage, and the tally', () => {
  const total = sum([
    { passed: 1, failures: ['a'] },
    { passed: 2, failures: ['b'] },
  ]);
  expect(tallyLines(total)).toBe('failed: a\nfailed: b\n3 passed, 2 failed\n');
});
