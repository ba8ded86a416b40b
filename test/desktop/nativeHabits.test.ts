import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { VERSION } from '../../src/service/version';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

it('a menu item works from another screen, or is disabled', async () => {
  const folder = AppFolder.forTest();
  const window = await DesktopWindow.forTest(folder);
  // Playwright intercepts file choosers only some time after the first listener is added, and a menu does not wait.
  window.page.on('filechooser', () => undefined);
  const enabled = (...ids) => expect.poll(() => Promise.all(ids.map((id) => window.isEnabledInMenu(id))));
  await enabled('crashLeader', 'heal', 'export', 'back').toEqual([true, false, true, false]);

  await window.set('to', 400);
  await window.field('to').press('End');
  await window.page.keyboard.type('0');
  await enabled('paste').toEqual([true]);
  await window.chooseInMenu('undo');
  await expect.poll(() => window.field('to').inputValue()).toBe('400');
  await window.page.keyboard.press('Escape');
  await window.page.keyboard.press('ControlOrMeta+Shift+z');
  expect(await window.field('to').inputValue(), 'a field that was left takes no Redo').toBe('400');
  await enabled('paste').toEqual([false]);
  await window.chooseInMenu('undo');
  await expect.poll(() => window.field('to').inputValue()).not.toBe('400');

  await window.button('Runs').click();
  await window.chooseInMenu('partition');
  await window.button('Node E, side 1').press('ArrowRight');
  await window.page.getByRole('dialog').getByRole('button', { name: 'Partition' }).click();
  await window.field('Faults of the live cluster').getByText('E is isolated').waitFor();
  await enabled('heal', 'back').toEqual([true, true]);

  await window.chooseInMenu('showManual');
  await enabled('heal', 'back', 'measure').toEqual([false, false, false]);
  await window.page.keyboard.press('Escape');
  await window.chooseInMenu('back');
  await window.page.getByText('No runs yet').waitFor();

  const [chooser] = await Promise.all([
    window.page.waitForEvent('filechooser'),
    window.chooseInMenu('openSweep'),
  ]);
  await chooser.setFiles('experiments/cold-start.yaml');
  await window.button('Start sweep').waitFor();

  await window.chooseInMenu('openLog');
  expect(folder.calls('shown')).toEqual([join(folder.profile, 'raft-lab.log')]);
  await window.chooseInMenu('about');
  expect(folder.calls('dialog')).toEqual([expect.stringMatching(`^Raft Lab ${VERSION}: Electron \\d+`)]);
});

it('the window returns from a display that has gone, and keeps its size, zoom and theme', async () => {
  const folder = AppFolder.forTest();
  const bounds = { x: 30_000, y: 40, width: 1024, height: 610 };
  await writeFile(join(folder.profile, 'desktop.json'), JSON.stringify({ format: 1, bounds }));
  const look = ({ app }: DesktopWindow) =>
    app.evaluate(({ BrowserWindow, nativeTheme }) => {
      const window = BrowserWindow.getAllWindows()[0]!;
      return {
        ...window.getBounds(),
        zoom: window.webContents.getZoomLevel(),
        theme: nativeTheme.themeSource,
      };
    });
  const first = await DesktopWindow.forTest(folder);
  await first.leader();
  expect(await look(first)).toMatchObject({ x: expect.toSatisfy((x) => x < 10_000), height: 610 });
  await first.button('Help').click();
  await first.page.getByRole('menuitemradio', { name: 'dark' }).click();
  await first.chooseInMenu('zoomOut');
  await first.app.evaluate(({ BrowserWindow }) => {
    BrowserWindow.getAllWindows()[0]!.setBounds({ y: 60, height: 640 });
  });
  const expected = { y: 60, height: 640, zoom: -0.5, theme: 'dark' };
  await expect.poll(() => look(first)).toMatchObject(expected);
  await first.close();
  const second = await DesktopWindow.forTest(folder);
  await second.leader();
  await expect.poll(() => look(second)).toMatchObject(expected);
});
