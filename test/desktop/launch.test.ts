import { chmod, readFile, rm } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { QUIET, storeCluster } from '../e2e/support';
import { AppFolder, type Change } from './appFolder';
import { startApp } from './appProcess';
import { atPageEvent } from './pageEvent';
import { needs } from '../needs';

let folder: AppFolder;

beforeEach(async () => {
  folder = AppFolder.forTest();
  await storeCluster(folder.runs, { ...QUIET, nodes: 3 });
});

/** Checks the only dialog, and the log file that it names. */
async function expectReported(problem: string): Promise<void> {
  const dialogs = folder.calls('dialog');
  expect(dialogs).toEqual([expect.stringMatching(/^Raft Lab cannot start: /)]);
  expect(dialogs[0]).toContain(problem);
  expect(await readFile(/Details are in (.+)$/.exec(dialogs[0]!)![1]!, 'utf8')).toContain(problem);
}

describe('a failed launch', () => {
  /** What else fails after the first error depends on how far the launch had come. */
  const expectedErrors = /./;

  it.each<[string, string, Change, string]>([
    ['the page is missing', 'renderer/index.html', null, 'page did not start'],
    [
      'an error is not caught',
      'main/index.js',
      (text) => `${text}\nglobalThis.setImmediate(() => { throw new Error('nobody catches this'); });`,
      'nobody catches this',
    ],
  ])('names the log in a dialog and exits with 1 when %s', async (_case, file, change, problem) => {
    const root = await folder.buildWith(file, change);
    expect(await startApp(folder, { root, expectedErrors }).exitCode).toBe(1);
    await expectReported(problem);
  });

  it('continues in the browser if the user chooses that when the preload script is missing', async () => {
    const root = await folder.buildWith('preload/index.cjs', null);
    const app = startApp(folder, { root, button: 'Open in Browser', expectedErrors });
    await expect.poll(() => folder.calls('browser')).toHaveLength(1);
    await expectReported('preload script');
    expect((await fetch(folder.calls('browser')[0]!, { redirect: 'manual' })).status).toBe(303);
    expect(app.process.exitCode).toBeNull();
  });

  it('names a read-only profile, and logs elsewhere', needs('POSIX', 'a user other than root'), async () => {
    await rm(folder.runs, { recursive: true });
    await chmod(folder.profile, 0o555);
    expect(await startApp(folder).exitCode).toBe(1);
    await expectReported(`The profile folder ${folder.profile} cannot be written to`);
  });
});

describe('the app tells its launcher, and exits with 0,', () => {
  it('if its window is closed while the page loads', async () => {
    const root = await folder.buildWith('main/index.js', atPageEvent('did-start-loading', 'window.close()'));
    expect(await startApp(folder, { root, env: { RAFT_LAB_LAUNCH_FILE: folder.launchFile } }).exitCode).toBe(
      0,
    );
    expect([folder.stages().at(-1), folder.calls('dialog')]).toEqual(['closed', []]);
  });

  it('if it is already running', async () => {
    const env = { RAFT_LAB_LAUNCH_FILE: folder.launchFile };
    const first = startApp(folder, { env });
    await expect.poll(() => folder.stages()).toContain('ready');
    expect(await startApp(folder, { env }).exitCode).toBe(0);
    expect([folder.stages().at(-1), folder.calls('dialog')]).toEqual(['second-instance', []]);
    expect([first.process.exitCode, first.process.signalCode]).toEqual([null, null]);
  });
});
