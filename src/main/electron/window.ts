import { BrowserWindow, nativeTheme, screen } from 'electron';
import type { AppLog } from './appLog';

/** The window's own ground colours (src/renderer/styles/tokens.css), so that it does not flash before it is drawn. */
const GROUND = { light: '#f3f4f7', dark: '#0d0f13' };

/** Sizes include the frame. A 1080p display at 150% scaling has a work area of about 1280×670. */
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
  // The buttons on the side of a mouse, which a browser minds by itself.
  window.on('app-command', (_event, command) => {
    if (command === 'browser-backward') window.webContents.navigationHistory.goBack();
    if (command === 'browser-forward') window.webContents.navigationHistory.goForward();
  });
  window.webContents.on('console-message', ({ level, message, sourceId, lineNumber }) => {
    if (level === 'error') log.write(`window: ${message} (${sourceId}:${lineNumber})`);
  });
  await window.loadURL(`${origin}/`).catch((error: unknown) => {
    // Closed before it was loaded: no error to show.
    if (!window.isDestroyed()) throw error;
  });
  return window;
}
