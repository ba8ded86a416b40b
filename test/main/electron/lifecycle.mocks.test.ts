import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { textFile } from '../../../src/lab/runs/outgoingFile';
import { FileOffers } from '../../../src/service/windows/fileOffers';
import type { mockElectron } from './mockElectron';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { setupLifecycle } = await import('../../../src/main/electron/lifecycle');

const alert = vi.fn();
let files: FileOffers;

beforeEach(() => {
  files = new FileOffers();
  electron.app.removeAllListeners();
  electron.BrowserWindow.all.length = 0;
  vi.clearAllMocks();
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

function running(job, close = () => Promise.resolve()) {
  setupLifecycle({ lab: { job, files, alert }, close }, { isInUse: false });
  const window = new electron.BrowserWindow({});
  electron.app.emit('browser-window-created', {}, window);
  return window;
}

function isPrevented(emitter, name: string): boolean {
  const preventDefault = vi.fn();
  emitter.emit(name, { preventDefault });
  return preventDefault.mock.calls.length > 0;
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
  expect(electron.app.quit).toHaveBeenCalledTimes(1 - questions);
});

it('a logout on Windows quits without a question', () => {
  running({ kind: 'sweep' }).emit('session-end');
  expect(electron.app.quit).toHaveBeenCalledOnce();
  expect(electron.dialog.showMessageBox).not.toHaveBeenCalled();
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
  expect(electron.app.quit).not.toHaveBeenCalled();
  ends[0]!();
  await vi.runAllTimersAsync();
  expect(electron.app.quit).toHaveBeenCalledOnce();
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
