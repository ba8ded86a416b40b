import { app, BrowserWindow } from 'electron';
import type { JobStatus } from '../../service/jobs/jobStatus';
import type { BrowserFallback } from './browserFallback';
import { saveEdits } from './pageEdits';
import { mayStop } from './runningJob';

interface ClosingLab {
  job(): JobStatus | null;
  close(): Promise<void>;
}

/**
 * Focuses the window on a second launch, and closes the lab and quits on a signal or when the window closes. Once the
 * lab has moved to the browser, a second launch opens a tab, and the app runs without a window.
 */
export function setupLifecycle(lab: ClosingLab, browser: Pick<BrowserFallback, 'isInUse' | 'open'>): void {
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
      app.quit();
    });
  }
  app.on('before-quit', (event) => {
    if (state === 'ended') return;
    event.preventDefault();
    if (state === 'ending') return;
    state = 'ending';
    void end(lab).finally(() => {
      state = 'ended';
      app.quit();
    });
  });
}

/** Only closing the window asks. A signal or a logout calls `app.quit`, which destroys the window without `close`. */
function quitOnClose(window: Electron.BrowserWindow, lab: ClosingLab): void {
  let isAsking = false;
  window.on('close', (event) => {
    event.preventDefault();
    if (isAsking) return;
    isAsking = true;
    // The taskbar can close a minimised window, whose dialog would be hidden.
    if (lab.job() !== null && window.isMinimized()) window.restore();
    void mayStop(lab.job(), 'quit').then((isAllowed) => {
      isAsking = false;
      if (isAllowed) app.quit();
    });
  });
  // Windows reports a logout only to the window.
  window.on('session-end', () => {
    app.quit();
  });
}

async function end(lab: ClosingLab): Promise<void> {
  for (const window of BrowserWindow.getAllWindows()) {
    await saveEdits(window.webContents);
    if (!window.isDestroyed()) window.destroy();
  }
  await lab.close();
}
