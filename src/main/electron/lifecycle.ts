import { app, BrowserWindow } from 'electron';
import type { BrowserFallback } from './browserFallback';

/**
 * Focuses the window on a second launch, and quits on a signal or when the last window closes, after `endLab`. Once the
 * lab has moved to the browser, a second launch opens a tab, and the app runs without a window.
 */
export function setupLifecycle(
  endLab: () => Promise<void>,
  browser: Pick<BrowserFallback, 'isInUse' | 'open'>,
): void {
  app.on('second-instance', () => {
    if (browser.isInUse) void browser.open();
    const [window] = BrowserWindow.getAllWindows();
    if (window?.isMinimized() === true) window.restore();
    // `show` also focuses the window, whereas `focus` ignores a hidden one.
    window?.show();
  });
  app.on('window-all-closed', () => {
    if (!browser.isInUse) app.quit();
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      app.quit();
    });
  }
  let state: 'running' | 'ending' | 'ended' = 'running';
  app.on('before-quit', (event) => {
    if (state === 'ended') return;
    event.preventDefault();
    if (state === 'ending') return;
    state = 'ending';
    void endLab().finally(() => {
      state = 'ended';
      app.quit();
    });
  });
}
