import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

it('Diagnose opens a folder in a dialog of its own, ignores a cancel, and lets no export replace a log', async () => {
  const folder = AppFolder.forTest();
  // Chromium's blocklist for `showDirectoryPicker` includes the profile.
  const logs = join(folder.profile, 'members');
  await cp(join(import.meta.dirname, '../fixtures/diagnose/incidents/etcd/etcd-17'), join(logs, 'etcd'), {
    recursive: true,
  });
  const log = join(logs, 'etcd/m1.log');
  const original = await readFile(log, 'utf8');
  const window = await DesktopWindow.forTest(folder, { button: 'Replace' });
  const { page } = window;
  const dialogs = await window.app.evaluateHandle(
    ({ dialog }, { logs, log }) => {
      const shown: unknown[] = [];
      Object.assign(dialog, {
        showOpenDialog: (_window, options) =>
          Promise.resolve(
            shown.push(options) === 1
              ? { canceled: true, filePaths: [] }
              : { canceled: false, filePaths: [logs] },
          ),
        showSaveDialog: () => Promise.resolve({ canceled: false, filePath: log }),
      });
      return shown;
    },
    { logs, log },
  );
  await window.leader();
  await page.keyboard.press('d');
  await window.button('Folder').waitFor();

  await page.evaluate('raftLab.chooseFolder()');
  expect(await dialogs.jsonValue()).toMatchObject([
    { title: 'Open a folder of logs', properties: ['openDirectory'] },
  ]);
  expect(await page.getByText('No files yet.').count()).toBe(1);

  await window.button('Folder').dblclick();
  await window.button('Remove all').click();
  await window.button('Folder').click();
  await page.getByText(/^1 election in .*fsync of 3 s on the leader/).waitFor();
  expect(await window.field('Files').innerText()).toContain('members/etcd/m1.log');
  expect(await dialogs.jsonValue()).toMatchObject([{}, {}, { defaultPath: folder.profile }]);

  await page.keyboard.press('e');
  await page
    .getByText(/is both an input and an output/)
    .first()
    .waitFor();
  expect(await readFile(log, 'utf8')).toBe(original);
});
