import { BrowserWindow, nativeTheme } from 'electron';
import type { DesktopFile } from '../../service/preferences/desktopFile';
import { appIconPath } from './appIcon';
import type { AppLog } from './appLog';
import { keepPlace, placeFor } from './windowPlace';

/** Page background colours (src/renderer/styles/tokens.css), so that the window does not flash before first paint. */
const GROUND = { light: '#f3f4f7', dark: '#0d0f13' };

/**
 * Shows the window, still without a page. The window does not wait for `ready-to-show`, which a hidden window may never
 * emit on Wayland (electron/electron#48859).
 *
 * @param preload the path of the bridge script
 */
export function createWindow(
  preload: string,
  remembered: Pick<DesktopFile, 'state' | 'update'>,
  log: Pick<AppLog, 'write'>,
): BrowserWindow {
  const window = new BrowserWindow({
    title: 'Raft Lab',
    icon: appIconPath(),
    ...placeFor(remembered.state.bounds),
    backgroundColor: nativeTheme.shouldUseDarkColors ? GROUND.dark : GROUND.light,
    darkTheme: nativeTheme.shouldUseDarkColors,
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webviewTag: false,
      spellcheck: false,
    },
  });
  keepPlace(window, remembered);
  // Under X11, Electron can leave a restored window without the keyboard, although the window manager has activated it.
  window.on('restore', () => {
    if (process.platform === 'linux') window.webContents.focus();
  });
  window.webContents.on('console-message', ({ level, message, sourceId, lineNumber }) => {
    if (level === 'error') log.write(`window: ${message} (${sourceId}:${lineNumber})`);
  });
  return window;
}

/**
 * Loads the page, or waits until the window is gone if the user closes it meanwhile. Electron destroys the page of a
 * closing window first, which rejects the load while `window.isDestroyed()` is still false.
 */
export async function loadPage(window: BrowserWindow, url: string): Promise<void> {
  const { webContents } = window;
  let isClosing = false;
  window.once('close', () => (isClosing = true));
  const closed = new Promise<void>((resolve) => window.once('closed', resolve));
  await window.loadURL(url).catch((error: unknown) => {
    if (isClosing || window.isDestroyed() || webContents.isDestroyed()) return closed;
    throw error;
  });
}
