import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { runSelfTest } from '../../scripts/lib/selfTest.mjs';
import { folderForTest } from '../folders';

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});

/** Tests an app that writes `result`, unless that is null, and exits with `code`. */
async function selfTest(result: object | null, code: number): Promise<void> {
  const write = `require('node:fs').writeFileSync(process.argv[2].slice('--self-test='.length), '${JSON.stringify(result)}');`;
  await writeFile(join(folder, 'app.cjs'), `${result === null ? '' : write} process.exit(${code});`);
  await runSelfTest({ command: process.execPath, args: [join(folder, 'app.cjs')] }, folder);
}

const PASSED = { passed: true, steps: [], error: null };
const UNFINISHED = { passed: false, steps: [{ name: 'start the nodes', passed: false }], error: null };

it('a passed self-test says so, and does not count for the next, in which Electron never runs the app', async () => {
  const say = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await selfTest(PASSED, 0);
  expect(say).toHaveBeenCalledWith(`The desktop app works on this machine. Details are in ${folder}\n`);
  await expect(selfTest(null, 0)).rejects.toThrow(
    'Electron exited before the self-test began (exit code 0).',
  );
});

it.each([
  [
    { ...UNFINISHED, error: 'Node A did not start.' },
    1,
    'at the step "start the nodes": Node A did not start.',
  ],
  [UNFINISHED, 0, 'at the step "start the nodes": Electron exited (exit code 0).'],
  [PASSED, 3, 'failed its self-test: Electron exited (exit code 3).'],
])('the self-test fails with the result %j and exit code %i', async (result, code, message) => {
  await expect(selfTest(result, code)).rejects.toThrow(message);
});
