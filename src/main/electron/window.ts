import { BrowserWindow, nativeTheme } from 'electron';
import type { AppLog } from './appLog';

/** The window's own ground colours (src/renderer/styles/tokens.css), so that it does not flash before it is drawn. */
const GROUND = { light: '#f3f4f7', dark: '#0d0f13' };

/** Opens the window; it appears when it has something to show. `preload` is the bridge script's path. */
export async function openWindow(
  preload: string,
  origin: string,
  log: Pick<AppLog, 'write'>,
): Promise<BrowserWindow> {
  const window = new BrowserWindow({
    title: 'Raft Lab',
    width: 1440,
    height: 900,
    minWidth: 1024,
    minHeight: 720,
    show: false,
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
  window.once('ready-to-show', () => {
    window.show();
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
