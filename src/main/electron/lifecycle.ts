import { app, BrowserWindow, powerMonitor } from 'electron';
import type { JobStatus } from '../../service/jobs/jobStatus';
import type { BrowserFallback } from './browserFallback';
import { finishExports, type ExportingLab } from './finishExports';
import { saveEdits } from './pageEdits';
import { quit, windowToConfirmQuit } from './quit';
import { mayStop } from './runningJob';

/** Time that an export has to finish after a signal or a logout, ms. */
const EXPORT_GRACE_MS = 4000;

interface OpenLab extends ExportingLab {
  readonly job: JobStatus | null;
}

interface ClosingApp {
  readonly lab: OpenLab;
  close(): Promise<void>;
}

/**
 * Focuses the window on a second launch, and closes the lab before a quit. Closing the window and Quit in the Dock ask
 * about a running job; a signal and a logout do not. Once the lab has moved to the browser, a second launch
 * opens a tab, and the app runs without a window.
 */
export function setupLifecycle(
  desktop: ClosingApp,
  browser: Pick<BrowserFallback, 'isInUse' | 'open'>,
): void {
  const { lab } = desktop;
  let state: 'running' | 'ending' | 'ended' = 'running';
  let isAsking = false;
  let isHoldingLogout = false;
  app.on('second-instance', () => {
    if (browser.isInUse) void browser.open();
    const [window] = BrowserWindow.getAllWindows();
    if (window !== undefined) bringForward(window);
  });
  app.on('browser-window-created', (_event, window) => {
    if (state !== 'running') return;
    window.on('close', (event) => {
      event.preventDefault();
      askToQuit(window);
    });
    // Windows ends the process right after `session-end`. Refusing the query holds the logout until the app has exited.
    window.on('query-session-end', (event) => {
      event.preventDefault();
      isHoldingLogout = true;
      quitPromptly();
    });
  });
  app.on('window-all-closed', () => {
    if (!browser.isInUse) quit();
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, quitPromptly);
  // On macOS, only this event tells a logout from Quit in the Dock.
  if (process.platform === 'darwin') powerMonitor.on('shutdown', quitPromptly);
  app.on('before-quit', (event) => {
    if (state === 'ended') return;
    event.preventDefault();
    if (state === 'ending') return;
    const window = windowToConfirmQuit();
    if (window === null) void end();
    else askToQuit(window);
  });

  function askToQuit(window: Electron.BrowserWindow): void {
    if (state !== 'running') return;
    // The taskbar and the Dock can close a minimised or hidden window, whose dialog would not be seen.
    if (lab.job !== null || lab.files.writing.length > 0) bringForward(window);
    if (isAsking) return;
    isAsking = true;
    void mayQuit().then((isAllowed) => {
      isAsking = false;
      if (isAllowed) quit();
    });
  }

  async function mayQuit(): Promise<boolean> {
    return (await finishExports(lab, 'quit')) && state === 'running' && mayStop(lab.job, 'quit');
  }

  function quitPromptly(): void {
    setTimeout(() => {
      for (const transfer of lab.files.writing) transfer.cancel();
    }, EXPORT_GRACE_MS).unref();
    quit();
  }

  async function end(): Promise<void> {
    state = 'ending';
    try {
      await finishExports(lab, 'quit');
      for (const window of BrowserWindow.getAllWindows()) await saveEdits(window.webContents);
      // Windows lets only an app with a visible window hold a logout.
      if (!isHoldingLogout) destroyWindows();
      await desktop.close();
    } finally {
      destroyWindows();
      state = 'ended';
      quit();
    }
  }
}

function bringForward(window: Electron.BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  // `show` also focuses the window, whereas `focus` ignores a hidden one.
  window.show();
}

function destroyWindows(): void {
  for (const window of BrowserWindow.getAllWindows()) window.destroy();
}
