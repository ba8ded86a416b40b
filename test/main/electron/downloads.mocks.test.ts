import { link, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { outgoingFile, textFile } from '../../../src/lab/runs/outgoingFile';
import { FileOffers } from '../../../src/service/windows/fileOffers';
import { APP_ORIGIN, ipcChannel } from '../../../src/shared/contract/bridge';
import { copyRun } from '../../lab/runs/copiedRuns';
import type { mockElectron } from './mockElectron';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { setupDownloads } = await import('../../../src/main/electron/downloads');
const { setupOpenedFiles } = await import('../../../src/main/electron/openedFiles');
const { saveDialog } = await import('../../../src/main/electron/saveDialog');

const files = new FileOffers();
const senderFrame = { origin: APP_ORIGIN, parent: null };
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
    { files },
    setupOpenedFiles(APP_ORIGIN),
    saveDialog({ state, update: (change) => Object.assign(state, change) }),
  );
});
afterEach(() => rm(folder, { recursive: true }));

/** Saves a file as the window does, answers the save dialog, and returns the outcome. */
function saveAs(filePath: string | null, file = textFile('trials.csv', 'text/csv', 'exported')) {
  const { webContents } = new electron.BrowserWindow({});
  electron.dialog.showSaveDialog.mockResolvedValue({ canceled: filePath === null, filePath: filePath ?? '' });
  const { path } = files.offer(file);
  const { ended } = files.offeredAt(path)!;
  electron.ipcMain.emit(ipcChannel.save, { senderFrame, sender: webContents }, path);
  return ended;
}

function open(path: string): void {
  electron.ipcMain.emit(ipcChannel.opened, { senderFrame }, [path]);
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
    expect(await saveAs(path)).toEqual({ state: 'completed', savedAs: path, rows: null });
    expect(await readFile(path, 'utf8')).toBe('exported');
    expect(await saveAs(null)).toEqual({ state: 'cancelled' });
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
      expect(saved).toMatchObject({ savedAs: join(folder, name) });
      expect(electron.dialog.showMessageBox).toHaveBeenCalledTimes(questions);
    },
  );

  it('does not replace a file of a stored run', async () => {
    await expectRefused(join(folder, copyRun(folder, 0), 'trials.csv'), 'of the stored run');
  });

  it('does not replace a file that the window has opened, alone or in a folder', async () => {
    await mkdir(join(folder, 'logs'));
    for (const name of ['etcd.yaml', 'logs']) open(join(folder, name));
    for (const name of ['etcd.yaml', 'logs/m1.log']) await expectRefused(join(folder, name), 'both an input');
  });

  it('may be saved beside the opened logs, also a second time', async () => {
    open(folder);
    const path = join(folder, 'elections.csv');
    expect([await saveAs(path), await saveAs(path)]).toMatchObject([{ savedAs: path }, { savedAs: path }]);
  });

  it('gets its dialog before its content is ready', async () => {
    const file = textFile('report.html', 'text/html', new Promise(() => undefined));
    expect(await saveAs(null, file)).toEqual({ state: 'cancelled' });
  });

  it('leaves the old file whole if the content fails, also where it would be written in place', async () => {
    const path = join(folder, 'a.csv');
    await writeFile(path, 'precious');
    await link(path, join(folder, 'hard link'));
    const file = textFile('a.csv', 'text/csv', Promise.reject(new Error('The run is gone.')));
    expect(await saveAs(path, file)).toEqual({ state: 'failed', problem: 'The run is gone.' });
    expect(await readFile(path, 'utf8')).toBe('precious');
  });

  it('leaves a file that is written in place whole if it is cancelled midway', async () => {
    const path = join(folder, 'a.csv');
    await writeFile(path, 'precious');
    await link(path, join(folder, 'hard link'));
    function* open() {
      for (let row = 0; row < 100; row++) yield `${row}\r\n`;
      files.writing[0]!.cancel();
      yield '100\r\n';
    }
    const file = outgoingFile('a.csv', 'text/csv', Promise.resolve({ rows: 100, open }));
    expect(await saveAs(path, file)).toEqual({ state: 'cancelled' });
    expect(await readFile(path, 'utf8')).toBe('precious');
    await saveAs(path);
    expect(await readFile(join(folder, 'hard link'), 'utf8')).toBe('exported');
  });

  it.each(['cancelled', 'failed'])('leaves nothing behind if it has %s midway', async (state) => {
    async function* open() {
      yield 'a\r\n';
      await expect.poll(() => readdir(join(folder, 'Downloads'))).toHaveLength(1);
      if (state === 'failed') throw new Error('Line 2 cannot be read.');
      files.writing[0]!.cancel();
      yield '1\r\n';
    }
    const file = outgoingFile('a.csv', 'text/csv', Promise.resolve({ rows: 1, open }));
    expect(await saveAs(join(folder, 'Downloads/a.csv'), file)).toMatchObject({ state });
    await expect.poll(() => readdir(join(folder, 'Downloads'))).toEqual([]);
  });

  it('is reported as failed if the write fails', async () => {
    expect(await saveAs(join(folder, 'missing/a.csv'))).toMatchObject({
      problem: expect.stringMatching(/^Cannot write to /),
    });
  });
});
