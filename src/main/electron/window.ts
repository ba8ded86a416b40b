import { BrowserWindow, nativeTheme, screen } from 'electron';
import type { AppLog } from './appLog';

/** Page background colours (src/renderer/styles/tokens.css), so that the window does not flash before first paint. */
const GROUND = { light: '#f3f4f7', dark: '#0d0f13' };

/** Initial window size including the frame, px. Clamped to the work area (about 1280×670 on 1080p at 150%). */
const FIRST_SIZE = { width: 1440, height: 900 };
const MIN_SIZE = { width: 1024, height: 600 };

/**
 * Shows the window and loads the page. The window does not wait for `ready-to-show`, which a hidden window may never
 * emit on Wayland (electron/electron#48859).
 *
 * @param preload the path of the bridge script
 */
export async function openWindow(
  preload: string,
  origin: string,
  log: Pick<AppLog, 'write'>,
): Promise<BrowserWindow> {
  const { workAreaSize } = screen.getPrimaryDisplay();
  const window = new BrowserWindow({
    title: 'Raft Lab',
    width: Math.min(FIRST_SIZE.width, workAreaSize.width),
    height: Math.min(FIRST_SIZE.height, workAreaSize.height),
    minWidth: Math.min(MIN_SIZE.width, workAreaSize.width),
    minHeight: Math.min(MIN_SIZE.height, workAreaSize.height),
    backgroundColor: nativeTheme.shouldUseDarkColors ? GROUND.dark : GROUND.light,
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webviewTag: false,
      spellcheck: false,
    },
  });
  // Handle the mouse's back and forward buttons, which Electron, unlike a browser, ignores by default.
  window.on('app-command', (_event, command) => {
    if (command === 'browser-backward') window.webContents.navigationHistory.goBack();
    if (command === 'browser-forward') window.webContents.navigationHistory.goForward();
  });
  window.webContents.on('console-message', ({ level, message, sourceId, lineNumber }) => {
    if (level === 'error') log.write(`window: ${message} (${sourceId}:${lineNumber})`);
  });
  await load(window, `${origin}/`);
  return window;
}

/**
 * Loads the page, or waits until the window is gone if the user closes it meanwhile. Electron destroys the page of a
 * closing window first, which rejects the load while `window.isDestroyed()` is still false.
 */
async function load(window: BrowserWindow, url: string): Promise<void> {
  const { webContents } = window;
  let isClosing = false;
  window.once('close', () => (isClosing = true));
  const closed = new Promise<void>((resolve) => window.once('closed', resolve));
  await window.loadURL(url).catch((error: unknown) => {
    if (isClosing || window.isDestroyed() || webContents.isDestroyed()) return closed;
    throw error;
  });
}
