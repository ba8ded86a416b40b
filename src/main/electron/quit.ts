import { app, BrowserWindow } from 'electron';

/** True during `quit`, inside which Electron emits `before-quit`. */
let isOwnQuit = false;

/** Quits without a question. On macOS, a plain `app.quit` cannot be told from Quit in the Dock, which asks. */
export function quit(): void {
  isOwnQuit = true;
  try {
    app.quit();
  } finally {
    isOwnQuit = false;
  }
}

/**
 * During `before-quit`, returns the window in which the user may still refuse the quit, or null if the quit is certain.
 * Only macOS has a Quit outside the app, and a dialog without a window would block the lab there.
 */
export function windowToConfirmQuit(): Electron.BrowserWindow | null {
  if (isOwnQuit || process.platform !== 'darwin') return null;
  return BrowserWindow.getAllWindows()[0] ?? null;
}

/** Calls `listener` at every quit that the user can no longer refuse. Returns a function that unsubscribes. */
export function onCertainQuit(listener: () => void): () => void {
  const notify = (): void => {
    if (windowToConfirmQuit() === null) listener();
  };
  app.on('before-quit', notify);
  return () => app.off('before-quit', notify);
}
