import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listRuns } from '../../src/lab/runs/library';
import { expectEvent } from '../e2e/labWindow';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';
import { copyReleasedTo, openReleasedRun, releasedRunIn, RUN_ID } from './releasedProfile';

const expectFolder = (window: DesktopWindow, path: string) =>
  window.page.getByText(`Runs folder: ${path}`, { exact: true }).waitFor();

it('Runs names its folder, and switches to the clone’s and back', async () => {
  const folder = AppFolder.forTest();
  const root = await folder.buildWith('main/index.js', (text) => text);
  await copyReleasedTo(root);
  const window = await DesktopWindow.forTest(folder, { root });
  await window.button('Runs').click();
  await expectFolder(window, folder.runs);
  await window.button('Switch to the command line’s runs').first().click();
  await expectFolder(window, join(root, 'runs'));
  await releasedRunIn(window).waitFor();
  await window.chooseInMenu('showRunsFolder');
  expect(folder.calls('shown')).toEqual([join(root, 'runs')]);
  await window.button('Switch to the app’s runs').click();
  await window.page.getByText('No runs yet').waitFor();
});

it('a chosen folder gets new runs and is remembered, while the settings of 0.5.0 stay in use', async () => {
  const folder = AppFolder.forTest();
  const chosen = join(folder.path, 'R&D results');
  await mkdir(chosen);
  await copyReleasedTo(folder.profile);
  const start = async (expected: string, env = {}) => {
    const started = await DesktopWindow.forTest(folder, { env });
    await started.button('Runs').click();
    await expectFolder(started, expected);
    return started;
  };

  const window = await start(folder.runs);
  await openReleasedRun(window);
  await writeFile(join(folder.path, 'file'), '');
  await window.willAnswer({ paths: [join(folder.path, 'file'), join(folder.runs, RUN_ID), chosen] });
  await window.chooseInMenu('chooseRunsFolder');
  await window.field('Messages').getByText('choose a writable folder').waitFor();
  await window.chooseInMenu('chooseRunsFolder');
  await window.field('Messages').getByText('is a single run').waitFor();
  await window.chooseInMenu('chooseRunsFolder');
  await expectFolder(window, chosen);
  await window.chooseInMenu('measure');
  await expect
    .poll(() => listRuns(chosen))
    .toMatchObject([{ experiment: { cluster: { nodes: 3, electionTimeoutMaxMs: 800 } } }]);
  await window.end();
  expect(await readdir(chosen)).not.toContain('settings.json');

  await (await start(folder.runs, { RAFT_LAB_RUNS: folder.runs })).end();

  await rename(chosen, `${chosen} unmounted`);
  const without = await start(folder.runs);
  await expectEvent(without.page, `${chosen} was not found`);
  await without.end();
  expect(existsSync(chosen)).toBe(false);

  await rename(`${chosen} unmounted`, chosen);
  await start(chosen);
});
