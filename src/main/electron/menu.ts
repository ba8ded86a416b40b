import { app, BrowserWindow, Menu, type MenuItemConstructorOptions, type NavigationHistory } from 'electron';
import { ipcChannel, type MenuAction } from '../../shared/contract/bridge';

/** Installs the application menu. Its lab actions are sent to the window, which performs them. */
export function setupMenu(): void {
  const isMac = process.platform === 'darwin';
  const template: MenuItemConstructorOptions[] = [
    ...(isMac ? [{ label: app.name, role: 'appMenu' } as const] : []),
    {
      label: 'File',
      submenu: [
        action('Export…', 'export', 'CmdOrCtrl+E'),
        action('Choose programs…', 'showPrograms'),
        { type: 'separator' },
        { role: isMac ? 'close' : 'quit' },
      ],
    },
    { role: 'editMenu' },
    {
      label: 'Cluster',
      submenu: [
        action('Crash the leader', 'crashLeader', 'K'),
        action('Restart all crashed', 'restartAll', 'R'),
        action('Add a node', 'addNode', 'N'),
        action('Partition the leader from the rest', 'partitionLeader', 'P'),
        action('Partition into groups…', 'partition', 'G'),
        action('Heal all', 'heal', 'H'),
        { type: 'separator' },
        action('Align timers (force a split vote)', 'alignTimers', 'A'),
        action('Spread timers', 'spreadTimers', 'S'),
        { type: 'separator' },
        action('Measure', 'measure', 'M'),
      ],
    },
    {
      label: 'View',
      submenu: [
        action('Pause view', 'pauseView', 'Space'),
        action('Find an action', 'commandPalette', 'CmdOrCtrl+K'),
        { type: 'separator' },
        {
          label: 'Back',
          accelerator: isMac ? 'Cmd+[' : 'Alt+Left',
          click: () => historyInFront()?.goBack(),
        },
        {
          label: 'Forward',
          accelerator: isMac ? 'Cmd+]' : 'Alt+Right',
          click: () => historyInFront()?.goForward(),
        },
        { type: 'separator' },
        { role: 'resetZoom' },
        { role: 'zoomIn' },
        { role: 'zoomOut' },
        { role: 'togglefullscreen' },
      ],
    },
    { role: 'windowMenu' },
    {
      role: 'help',
      submenu: [action('Manual', 'showManual', 'F1'), action('Keyboard shortcuts', 'showKeys', '?')],
    },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}

/**
 * Creates a menu item that sends an action to the window. The accelerator is displayed but not registered, because the
 * window handles these keys itself, except in text fields. macOS displays only registered accelerators, so it gets
 * none.
 */
function action(label: string, name: MenuAction, accelerator?: string): MenuItemConstructorOptions {
  return {
    id: name,
    label,
    ...(process.platform === 'darwin' ? {} : { accelerator, registerAccelerator: false }),
    click: () => {
      windowInFront()?.webContents.send(ipcChannel.menuAction, name);
    },
  };
}

const windowInFront = () => BrowserWindow.getFocusedWindow() ?? BrowserWindow.getAllWindows()[0];

/** Returns the navigation history of the focused (or first) window, or undefined if there is no window. */
function historyInFront(): NavigationHistory | undefined {
  return windowInFront()?.webContents.navigationHistory;
}
