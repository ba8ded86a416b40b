import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { ARTIFACTS } from '../e2e/support';
import { AppFolder, errorsIn } from './appFolder';
import { npmStart } from './npmStart';
import { PASSED, readSelfTest } from './selfTest';
import { needs } from '../needs';

// `npm start` never turns the sandbox off.
describe('npm start', needs('a user other than root'), () => {
  let folder: AppFolder;
  let env: NodeJS.ProcessEnv;

  beforeEach(() => {
    folder = AppFolder.forTest();
    env = { XDG_CONFIG_HOME: folder.path, TMPDIR: folder.path, RAFT_LAB_RUNS: folder.runs, BROWSER: 'true' };
  });

  it('reaches a ready Electron window without an error', async () => {
    const { printed, untilOutcome } = await npmStart(env);
    await mkdir(ARTIFACTS, { recursive: true });
    await writeFile(join(ARTIFACTS, 'npm-start.log'), printed);
    expect(printed).toContain('Raft Lab is ready in its own window.');
    expect(errorsIn(untilOutcome)).toEqual([]);
  });

  it('passes the self-test', async () => {
    const { exitCode, printed } = await npmStart(env, '--self-test');
    expect(exitCode, printed).toBe(0);
    expect(printed).toContain('The desktop app works on this machine.');
    expect(await readSelfTest(join(ARTIFACTS, 'self-test/result.json'))).toMatchObject(PASSED);
  });

  it('opens the browser if the profile is read-only', needs('Linux'), async () => {
    await mkdir(join(folder.path, 'raft-lab'), { mode: 0o555 });
    const { printed } = await npmStart(env);
    expect(printed).toMatch(/profile folder .* cannot be written to .*: the lab opens in your browser/);
  });
});
