import { app, BrowserWindow } from 'electron';
import type { JobStatus } from '../../service/jobs/jobStatus';
import type { BrowserFallback } from './browserFallback';
import { finishExports, type ExportingLab } from './finishExports';
import { saveEdits } from './pageEdits';
import { mayStop } from './runningJob';

/** Time that an export has to finish after a signal, ms. */
const SIGNAL_GRACE_MS = 4000;

interface OpenLab extends ExportingLab {
  readonly job: JobStatus | null;
}

interface ClosingApp {
  readonly lab: OpenLab;
  close(): Promise<void>;
}

/**
 * Focuses the window on a second launch, and closes the lab and quits on a signal or when the window closes. Once the
 * lab has moved to the browser, a second launch opens a tab, and the app runs without a window.
 */
export function setupLifecycle(
  desktop: ClosingApp,
  browser: Pick<BrowserFallback, 'isInUse' | 'open'>,
): void {
  const { lab } = desktop;
  let state: 'running' | 'ending' | 'ended' = 'running';
  app.on('second-instance', () => {
    if (browser.isInUse) void browser.open();
    const [window] = BrowserWindow.getAllWindows();
    if (window?.isMinimized() === true) window.restore();
    // `show` also focuses the window, whereas `focus` ignores a hidden one.
    window?.show();
  });
  app.on('browser-window-created', (_event, window) => {
    if (state === 'running') quitOnClose(window, lab);
  });
  app.on('window-all-closed', () => {
    if (!browser.isInUse) app.quit();
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      setTimeout(() => {
        for (const transfer of lab.files.writing) transfer.cancel();
      }, SIGNAL_GRACE_MS).unref();
      app.quit();
    });
  }
  app.on('before-quit', (event) => {
    if (state === 'ended') return;
    event.preventDefault();
    if (state === 'ending') return;
    state = 'ending';
    void end(desktop).finally(() => {
      state = 'ended';
      app.quit();
    });
  });
}

/** Only closing the window asks. A signal or a logout calls `app.quit`, which destroys the window without `close`. */
function quitOnClose(window: Electron.BrowserWindow, lab: OpenLab): void {
  let isAsking = false;
  window.on('close', (event) => {
    event.preventDefault();
    if (isAsking) return;
    isAsking = true;
    // The taskbar can close a minimised window, whose dialog would be hidden.
    if ((lab.job !== null || lab.files.writing.length > 0) && window.isMinimized()) window.restore();
    void mayQuit(lab).then((isAllowed) => {
      isAsking = false;
      if (isAllowed) app.quit();
    });
  });
  // Windows reports a logout only to the window.
  window.on('session-end', () => {
    app.quit();
  });
}

async function mayQuit(lab: OpenLab): Promise<boolean> {
  return (await finishExports(lab, 'quit')) && mayStop(lab.job, 'quit');
}

async function end(desktop: ClosingApp): Promise<void> {
  await finishExports(desktop.lab, 'quit');
  for (const window of BrowserWindow.getAllWindows()) {
    await saveEdits(window.webContents);
    if (!window.isDestroyed()) window.destroy();
  }
  await desktop.close();
}
