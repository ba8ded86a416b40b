import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { Launcher, type LaunchReport } from '../../../src/main/electron/launcher';
import { SOCKET_PATH } from '../../../src/shared/contract/bridge';
import { FakeLab } from '../../service/fakeLab';
import type { mockElectron } from './mockElectron';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { BrowserFallback } = await import('../../../src/main/electron/browserFallback');
const { FailureReporter } = await import('../../../src/main/electron/failures');
const { setupLifecycle } = await import('../../../src/main/electron/lifecycle');

const log = { path: '/logs/raft-lab.log', write: vi.fn<(text: string) => void>() };
const browser = { open: vi.fn(() => Promise.resolve()) };
const dialogs = () => electron.dialog.showMessageBox.mock.calls.map(([options]) => options);
const chooseBrowser = () =>
  electron.dialog.showMessageBox.mockImplementationOnce(({ buttons }) =>
    Promise.resolve({ response: buttons.indexOf('Open in Browser') }),
  );

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-failures-'));
  electron.app.removeAllListeners();
  vi.clearAllMocks();
});

afterEach(async () => {
  vi.useRealTimers();
  await rm(folder, { recursive: true });
});

function reporter(launcher = new Launcher(undefined, log)) {
  const failures = new FailureReporter(log, launcher);
  failures.offer(browser, vi.fn());
  return failures;
}

describe('an error after the launch', () => {
  it('is logged each time and shown once, and the app keeps running', async () => {
    const failures = reporter();
    failures.launched();
    await failures.fail(new Error('first'));
    await failures.fail(new Error('second'));
    expect(log.write).toHaveBeenLastCalledWith(expect.stringContaining('second'));
    expect(dialogs()).toMatchObject([
      {
        message: 'Raft Lab has encountered an error',
        detail: expect.stringMatching(/^first\n\n.+\n\nDetails are in \/logs\/raft-lab\.log$/),
        buttons: ['Open in Browser', 'Close'],
      },
    ]);
    expect(browser.open).not.toHaveBeenCalled();
    expect(electron.app.exit).not.toHaveBeenCalled();
  });

  it('is only logged while the app quits', async () => {
    const failures = reporter();
    failures.launched();
    electron.app.emit('before-quit');
    await failures.fail(new Error('killed'));
    expect(log.write).toHaveBeenCalledOnce();
    expect(dialogs()).toEqual([]);
  });
});

describe('a failed launch without a launcher', () => {
  it('continues in the browser if the user chooses that', async () => {
    chooseBrowser();
    await reporter().fail(new Error('no page'));
    expect(browser.open).toHaveBeenCalledOnce();
    expect(electron.app.exit).not.toHaveBeenCalled();
  });

  it('shows no second dialog when the abandoned window then fails to load', async () => {
    chooseBrowser();
    const failures = reporter();
    await failures.fail(new Error('no preload script'));
    await failures.launchFailed(new Error('no page'));
    expect(dialogs()).toHaveLength(1);
    expect(log.write).toHaveBeenLastCalledWith(expect.stringContaining('no page'));
    expect(electron.app.exit).not.toHaveBeenCalled();
  });

  it('names the command and exits if the browser cannot be opened', async () => {
    chooseBrowser();
    browser.open.mockRejectedValueOnce(new Error('no browser'));
    await reporter().fail(new Error('no page'));
    expect(dialogs()[1]).toMatchObject({
      detail: expect.stringMatching(/^no browser\n\n.*raft-lab serve --open/),
    });
    expect(electron.app.exit).toHaveBeenCalledExactlyOnceWith(1);
  });

  it('names the command if the nodes cannot start, since the app’s own server would not help', async () => {
    await reporter().nodesFailed(new Error('no nodes'));
    expect(dialogs()).toMatchObject([
      { buttons: ['Close'], detail: expect.stringContaining('raft-lab serve --open') },
    ]);
  });
});

describe('a waiting launcher', () => {
  const launcher = () => new Launcher(join(folder, 'stages'), log);
  const reports = async () =>
    (await readFile(join(folder, 'stages'), 'utf8'))
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as LaunchReport);

  it.each(['fail', 'nodesFailed'] as const)('gets the error of %s() in place of a dialog', async (method) => {
    const failures = reporter(launcher());
    failures.launched();
    await failures[method](new Error('broken'));
    await failures.nodesFailed(new Error('a consequence'));
    expect(await reports()).toMatchObject([
      { stage: 'window' },
      { stage: 'failed', problem: 'broken', pid: process.pid, logPath: log.path },
    ]);
    expect(electron.app.exit).toHaveBeenCalledExactlyOnceWith(1);
    expect(dialogs()).toEqual([]);
  });

  it('is told of no failure that follows from closing the window', async () => {
    const failures = reporter(launcher());
    electron.app.emit('before-quit');
    await failures.nodesFailed(new Error('the lab has closed'));
    expect(await reports()).toMatchObject([{ stage: 'closed' }]);
    expect(electron.app.exit).not.toHaveBeenCalled();
  });

  it('leaves errors to a dialog once the app is ready', async () => {
    const told = launcher();
    const failures = reporter(told);
    failures.launched();
    told.tell('ready');
    await failures.fail(new Error('later'));
    expect(dialogs()).toHaveLength(1);
    expect(electron.app.exit).not.toHaveBeenCalled();
  });
});

it('in the browser, the app outlives its window, and quits a minute after its last tab', async () => {
  await writeFile(join(folder, 'index.html'), '');
  const lab = new FakeLab();
  const fallback = new BrowserFallback(lab, folder);
  const window = new electron.BrowserWindow({});
  setupLifecycle({ lab, close: () => Promise.resolve() }, fallback);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await fallback.open();
  expect(window.isDestroyed()).toBe(true);
  electron.app.emit('window-all-closed');
  const url = new URL(electron.shell.openExternal.mock.calls[0]![0]);
  const tab = new WebSocket(`ws://${url.host}${SOCKET_PATH}${url.search}`, { origin: url.origin });
  await once(tab, 'open');
  electron.app.emit('second-instance');
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(electron.shell.openExternal.mock.calls).toEqual([[url.href], [url.href]]);
  tab.terminate();
  while (lab.windows.size > 0) await delay(5);
  vi.advanceTimersByTime(59_000);
  expect(electron.app.quit).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1000);
  expect(electron.app.quit).toHaveBeenCalledOnce();
});
