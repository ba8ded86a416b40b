import { EventEmitter } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { APP_ORIGIN, ipcChannel } from '../../../src/shared/contract/bridge';
import type { mockElectron } from './mockElectron';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { setupDownloads } = await import('../../../src/main/electron/downloads');
const { setupOpenedFiles } = await import('../../../src/main/electron/openedFiles');
const { saveDialog } = await import('../../../src/main/electron/saveDialog');

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-downloads-'));
  electron.ipcMain.removeAllListeners();
  electron.session.defaultSession.removeAllListeners();
  vi.clearAllMocks();
  await mkdir(join(folder, 'Downloads'));
  const state = {};
  electron.app.getPath.mockReturnValue(folder);
  electron.dialog.showMessageBox.mockImplementation((_window, { buttons }) =>
    Promise.resolve({ response: buttons.indexOf('Replace') }),
  );
  setupDownloads(
    APP_ORIGIN,
    setupOpenedFiles(APP_ORIGIN),
    saveDialog({ state, update: (change) => Object.assign(state, change) }),
  );
});
afterEach(() => rm(folder, { recursive: true }));

/** Downloads a file as Chromium does, answers the save dialog, and returns what the window is told. */
async function saveAs(filePath: string | null, state = 'completed'): Promise<unknown> {
  const { webContents } = new electron.BrowserWindow({});
  electron.dialog.showSaveDialog.mockResolvedValue({ canceled: filePath === null, filePath: filePath ?? '' });
  const item = Object.assign(new EventEmitter(), { getFilename: () => 'trials.csv', setSavePath: vi.fn() });
  electron.session.defaultSession.emit('will-download', {}, item, webContents);
  const download = item.setSavePath.mock.calls[0]![0];
  writeFileSync(download, 'exported');
  item.emit('done', {}, state);
  await expect.poll(() => webContents.send.mock.calls).toEqual([[ipcChannel.saved, expect.anything()]]);
  expect(existsSync(dirname(download))).toBe(false);
  return webContents.send.mock.calls[0]![1];
}

function open(path: string): void {
  electron.ipcMain.emit(ipcChannel.opened, { senderFrame: { origin: APP_ORIGIN, parent: null } }, [path]);
}

async function expectRefused(path: string, reason: string): Promise<void> {
  await writeFile(path, 'precious');
  expect(await saveAs(path)).toMatchObject({ state: 'failed', problem: expect.stringContaining(reason) });
  expect(await readFile(path, 'utf8')).toBe('precious');
}

describe('a file that the window saves', () => {
  it('is written where the user chooses, and the next dialog opens there', async () => {
    const path = join(folder, 'mine.csv');
    await writeFile(path, 'an earlier export');
    expect(await saveAs(path)).toEqual({ fileName: 'trials.csv', state: 'completed', path });
    expect(await readFile(path, 'utf8')).toBe('exported');
    expect(await saveAs(null)).toEqual({ fileName: 'trials.csv', state: 'cancelled' });
    expect(electron.dialog.showSaveDialog.mock.calls.map(([, { defaultPath }]) => defaultPath)).toEqual([
      join(folder, 'Downloads/trials.csv'),
      join(folder, 'trials.csv'),
    ]);
  });

  it.each([
    ['linux', 'mine.csv', 'mine.csv', 1],
    ['win32', 'mine.csv', 'mine.csv', 0],
    ['darwin', 'mine.txt', 'mine.txt', 0],
    ['darwin', 'mine', 'mine.csv', 1],
    ['win32', 'latency 0.3', 'latency 0.3.csv', 1],
  ])(
    'on %s, named %j, replaces %j after %d questions of the app’s own',
    async (platform, typed, name, questions) => {
      await writeFile(join(folder, name), 'an earlier export');
      const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
      const saved = await saveAs(join(folder, typed)).finally(() => {
        spy.mockRestore();
      });
      expect(saved).toMatchObject({ path: join(folder, name) });
      expect(electron.dialog.showMessageBox).toHaveBeenCalledTimes(questions);
    },
  );

  it('does not replace a file of a stored run', async () => {
    await writeFile(join(folder, 'experiment.json'), '{ "startedAt": "2026-11-21T07:56:12Z" }');
    await expectRefused(join(folder, 'trials.csv'), 'of the stored run');
  });

  it('does not replace a file that the window has opened, alone or in a folder', async () => {
    await mkdir(join(folder, 'logs'));
    for (const name of ['etcd.yaml', 'logs']) open(join(folder, name));
    for (const name of ['etcd.yaml', 'logs/m1.log']) await expectRefused(join(folder, name), 'both an input');
  });

  it('may be saved beside the opened logs, also a second time', async () => {
    open(folder);
    const path = join(folder, 'elections.csv');
    expect([await saveAs(path), await saveAs(path)]).toMatchObject([{ path }, { path }]);
  });

  it('is reported as failed if the download or the write fails', async () => {
    expect(await saveAs(join(folder, 'a.csv'), 'interrupted')).toMatchObject({ state: 'failed' });
    expect(electron.dialog.showSaveDialog).not.toHaveBeenCalled();
    expect(await saveAs(join(folder, 'missing/a.csv'))).toMatchObject({
      problem: expect.stringMatching(/^Cannot write to /),
    });
  });
});
