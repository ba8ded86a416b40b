import { app, BrowserWindow, Menu, type MenuItemConstructorOptions, type NavigationHistory } from 'electron';
import { ipcChannel, type MenuAction } from '../../shared/contract/bridge';

/** The window's actions in the application menu; the window does what they ask. */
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
 * The accelerator is shown, not registered: the window handles these keys, except in text fields. macOS can only show
 * registered ones, so there the menu has none.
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

/** The screens that were looked at. */
function historyInFront(): NavigationHistory | undefined {
  return windowInFront()?.webContents.navigationHistory;
}
