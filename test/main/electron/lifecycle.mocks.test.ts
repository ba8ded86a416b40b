import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { textFile } from '../../../src/lab/runs/outgoingFile';
import { FileOffers } from '../../../src/service/windows/fileOffers';
import { ipcChannel } from '../../../src/shared/contract/bridge';
import type { mockElectron } from './mockElectron';
import { isPrevented, logOutOfWindows } from './platformRules.mjs';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { FailureReporter } = await import('../../../src/main/electron/failures');
const { setupLifecycle } = await import('../../../src/main/electron/lifecycle');

const onPlatform = (name) => vi.spyOn(process, 'platform', 'get').mockReturnValue(name);
const alert = vi.fn();
let files: FileOffers;

beforeEach(() => {
  files = new FileOffers();
  electron.app.removeAllListeners();
  electron.powerMonitor.removeAllListeners();
  electron.BrowserWindow.all.length = 0;
  vi.clearAllMocks();
  vi.spyOn(process, 'on').mockReturnValue(process);
  onPlatform('linux');
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers().restoreAllMocks());

function running(job, close = () => Promise.resolve()) {
  setupLifecycle({ lab: { job, files, alert }, close }, { isInUse: false });
  const window = new electron.BrowserWindow({});
  electron.app.emit('browser-window-created', {}, window);
  return window;
}

it.each([
  [null, 0],
  [{ kind: 'measurement', expectedMs: 30_000 }, 0],
  [{ kind: 'measurement', expectedMs: 90_000 }, 1],
  [{ kind: 'measurement' }, 1],
  [{ kind: 'figure16' }, 1],
])('two clicks on Close during %j ask %d times', async (job, questions) => {
  const window = running(job);
  expect([isPrevented(window, 'close'), isPrevented(window, 'close')]).toEqual([true, true]);
  await vi.runAllTimersAsync();
  expect(electron.dialog.showMessageBox).toHaveBeenCalledTimes(questions);
  expect(electron.processEnded).toHaveBeenCalledTimes(1 - questions);
});

const LOGOUTS = [
  [
    'win32',
    (window) => {
      logOutOfWindows(window, electron.processEnded);
    },
  ],
  [
    'darwin',
    () => {
      if (!isPrevented(electron.powerMonitor, 'shutdown')) electron.app.quit();
    },
  ],
];

describe.each(LOGOUTS)('a logout on %s', (platform, logOut) => {
  beforeEach(() => void onPlatform(platform));

  it('saves typed text and closes the lab before the process ends, without a question', async () => {
    const [saved, closed] = [vi.fn(), vi.fn()];
    const window = running({ kind: 'sweep' }, () =>
      new Promise((resolve) => setTimeout(resolve, 100)).then(closed),
    );
    const { ipc, send } = window.webContents;
    ipc.on(ipcChannel.editsSaved, saved);
    send.mockImplementation(() => setTimeout(() => ipc.emit(ipcChannel.editsSaved), 200));
    logOut(window);
    await vi.runAllTimersAsync();
    expect(closed).toHaveBeenCalledAfter(saved);
    expect(electron.processEnded).toHaveBeenCalledAfter(closed);
    expect(electron.dialog.showMessageBox).not.toHaveBeenCalled();
  });

  it('cancels an export that hangs, and drops the question that waited for the export', async () => {
    await beingWritten();
    const close = vi.fn(() => Promise.resolve());
    const window = running({ kind: 'sweep' }, close);
    isPrevented(window, 'close');
    logOut(window);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(electron.processEnded).toHaveBeenCalledAfter(close);
    expect(electron.dialog.showMessageBox).not.toHaveBeenCalled();
  });
});

describe('Quit in the Dock during a sweep', () => {
  beforeEach(() => void onPlatform('darwin'));

  async function quitInDock(): Promise<void> {
    electron.app.quit();
    await vi.runAllTimersAsync();
  }

  it.each([
    ['Keep running', 0],
    ['Stop and quit', 1],
  ])('shows the hidden window, asks once, and obeys “%s”', async (button, ends) => {
    let answer;
    electron.dialog.showMessageBox.mockReturnValueOnce(new Promise((resolve) => (answer = resolve)));
    const close = vi.fn(() => Promise.resolve());
    const window = running({ kind: 'sweep' }, close);
    window.hide();
    await quitInDock();
    await quitInDock();
    expect(electron.dialog.showMessageBox).toHaveBeenCalledOnce();
    const { buttons, signal } = electron.dialog.showMessageBox.mock.lastCall![1];
    expect([window.isVisible(), signal.aborted]).toEqual([true, false]);
    answer({ response: buttons.indexOf(button) });
    await vi.runAllTimersAsync();
    expect(close).toHaveBeenCalledTimes(ends);
    expect(electron.processEnded).toHaveBeenCalledTimes(ends);
  });

  it('does not silence later errors if the user refuses', async () => {
    const failures = new FailureReporter({ path: null, write: vi.fn() }, { isWaiting: false, tell: vi.fn() });
    failures.launched();
    running({ kind: 'sweep' });
    await quitInDock();
    await failures.fail(new Error('The disk is full.'));
    expect(electron.dialog.showMessageBox.mock.lastCall?.[1].detail).toContain('The disk is full.');
  });

  it('does not ask without a window, where a dialog would block the lab', async () => {
    running({ kind: 'sweep' }).destroy();
    await quitInDock();
    expect(electron.dialog.showMessageBox).not.toHaveBeenCalled();
    expect(electron.processEnded).toHaveBeenCalledOnce();
  });
});

it('a quit gives up on a page that hangs, closes the lab once, and waits for the lab', async () => {
  const ends: (() => void)[] = [];
  const window = running(null, () => new Promise((resolve) => ends.push(resolve)));
  expect([isPrevented(electron.app, 'before-quit'), isPrevented(electron.app, 'before-quit')]).toEqual([
    true,
    true,
  ]);
  await vi.advanceTimersByTimeAsync(1000);
  expect([window.isDestroyed(), ends.length]).toEqual([false, 0]);
  await vi.runAllTimersAsync();
  expect([window.isDestroyed(), ends.length]).toEqual([true, 1]);
  expect(electron.processEnded).not.toHaveBeenCalled();
  ends[0]!();
  await vi.runAllTimersAsync();
  expect(electron.processEnded).toHaveBeenCalledOnce();
  expect(isPrevented(electron.app, 'before-quit')).toBe(false);
});

async function beingWritten() {
  const transfer = files.offeredAt(files.offer(textFile('big.csv', 'text/csv', '')).path)!;
  const write = { transfer };
  void transfer.saveTo(() =>
    Promise.resolve(() => new Promise((finish, fail) => Object.assign(write, { finish, fail }))),
  );
  await vi.advanceTimersByTimeAsync(0);
  return write;
}

it.each([
  ['quits when the file is complete', (write) => write.finish('/big.csv'), 1],
  ['quits when the user cancels, even if the drive hangs', (write) => write.transfer.cancel(), 1],
  ['keeps the window if the file fails', (write) => write.fail(new Error('The disk is full.')), 0],
])('closing the window during an export %s', async (_title, end, quits) => {
  const write = await beingWritten();
  expect(isPrevented(running(null), 'close')).toBe(true);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(alert.mock.calls).toEqual([['Raft Lab will quit after saving big.csv.']]);
  expect(electron.app.quit).not.toHaveBeenCalled();
  end(write);
  await vi.advanceTimersByTimeAsync(2000);
  expect(electron.app.quit).toHaveBeenCalledTimes(quits);
});

it('a quit from the system closes the window and the lab only after an export', async () => {
  const write = await beingWritten();
  const close = vi.fn(() => Promise.resolve());
  const window = running(null, close);
  isPrevented(electron.app, 'before-quit');
  await vi.advanceTimersByTimeAsync(60_000);
  expect([window.isDestroyed(), close.mock.calls.length]).toEqual([false, 0]);
  write.finish('/big.csv');
  await vi.advanceTimersByTimeAsync(60_000);
  expect([window.isDestroyed(), close.mock.calls.length]).toEqual([true, 1]);
});
