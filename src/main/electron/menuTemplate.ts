import type { MenuItemConstructorOptions as Item } from 'electron';
import type { MenuAction } from '../../shared/contract/bridge';

/** The menu items that the main process performs. The page performs every `MenuAction`. */
export type AppCommand =
  | 'showRunsFolder'
  | 'chooseRunsFolder'
  | 'quit'
  | 'back'
  | 'forward'
  | 'reload'
  | 'resetZoom'
  | 'zoomIn'
  | 'zoomOut'
  | 'openLog'
  | 'about';

export interface MenuContent {
  readonly perform: (action: MenuAction) => void;
  readonly commands: Readonly<Record<AppCommand, () => unknown>>;
  readonly otherRunsFolders: readonly Item[];
}

const LINE: Item = { type: 'separator' };

/** Returns the application menu. An item's ID is its action, command or role, and `&` marks its mnemonic. */
export function menuTemplate(
  { perform, commands, otherRunsFolders }: MenuContent,
  isMac = process.platform === 'darwin',
): Item[] {
  // The page handles an action's key, except in text fields. macOS cannot display a key without registering it.
  const action = (label: string, id: MenuAction, accelerator?: string): Item => ({
    id,
    label,
    ...(!isMac && { accelerator, registerAccelerator: false }),
    click: () => {
      perform(id);
    },
  });
  const command = (label: string, id: AppCommand, accelerator?: string): Item => ({
    id,
    label,
    accelerator,
    click: () => void commands[id](),
  });
  const otherKey = (id: AppCommand, accelerator: string): Item => ({
    ...command(id, id, accelerator),
    id: undefined,
    visible: false,
  });
  const role = (label: string, id: Item['role']): Item => ({ id, label, role: id });
  const about = command('&About Raft Lab', 'about');
  const quit = command(isMac ? 'Quit Raft Lab' : '&Quit', 'quit', 'CmdOrCtrl+Q');

  const file: Item = {
    label: '&File',
    submenu: [
      {
        label: '&Open',
        submenu: [
          action('Trials &CSV…', 'openTrials', 'CmdOrCtrl+O'),
          action('Sweep or &experiment…', 'openSweep'),
          action('&Scenario…', 'openScenario'),
          action('Server &logs…', 'openLogs'),
          action('&Trace…', 'openTrace'),
        ],
      },
      action('&Export…', 'export', 'CmdOrCtrl+E'),
      LINE,
      command('Show &runs folder', 'showRunsFolder'),
      {
        label: '&Switch runs folder',
        submenu: [...otherRunsFolders, command('Choose a &folder…', 'chooseRunsFolder')],
      },
      action('Choose &programs…', 'showPrograms'),
      LINE,
      isMac ? { role: 'close' } : quit,
    ],
  };
  const edit: Item = {
    label: '&Edit',
    submenu: [
      action('&Undo', 'undo', 'CmdOrCtrl+Z'),
      role('&Redo', 'redo'),
      LINE,
      role('Cu&t', 'cut'),
      role('&Copy', 'copy'),
      role('&Paste', 'paste'),
      role('&Delete', 'delete'),
      LINE,
      role('Select &all', 'selectAll'),
    ],
  };
  const cluster: Item = {
    label: '&Cluster',
    submenu: [
      action('&Crash the leader', 'crashLeader', 'K'),
      action('&Restart all crashed', 'restartAll', 'R'),
      action('Add a &node', 'addNode', 'N'),
      action('&Partition the leader from the rest', 'partitionLeader', 'P'),
      action('Partition into si&des…', 'partition', 'G'),
      action('&Heal all', 'heal', 'H'),
      LINE,
      action('&Align timers (force a split vote)', 'alignTimers', 'A'),
      action('&Spread timers', 'spreadTimers', 'S'),
      LINE,
      action('&Measure', 'measure', 'M'),
    ],
  };
  const view: Item = {
    label: '&View',
    submenu: [
      { ...action('&Pause view', 'pauseView', 'Space'), type: 'checkbox' },
      action('Find an a&ction', 'commandPalette', 'CmdOrCtrl+K'),
      LINE,
      command('&Back', 'back', isMac ? 'Cmd+[' : 'Alt+Left'),
      command('&Forward', 'forward', isMac ? 'Cmd+]' : 'Alt+Right'),
      command('&Reload', 'reload', 'CmdOrCtrl+R'),
      LINE,
      command('&Actual size', 'resetZoom', 'CmdOrCtrl+0'),
      command('Zoom &in', 'zoomIn', 'CmdOrCtrl+='),
      otherKey('zoomIn', 'CmdOrCtrl+Plus'),
      otherKey('zoomIn', 'CmdOrCtrl+numadd'),
      command('Zoom &out', 'zoomOut', 'CmdOrCtrl+-'),
      otherKey('zoomOut', 'CmdOrCtrl+numsub'),
      role('Full &screen', 'togglefullscreen'),
    ],
  };
  const help: Item = {
    label: '&Help',
    role: 'help',
    submenu: [
      action('&Manual', 'showManual', 'F1'),
      action('&Keyboard shortcuts', 'showKeys', '?'),
      LINE,
      command('Open &log', 'openLog'),
      ...(isMac ? [] : [about]),
    ],
  };

  if (!isMac) {
    const window: Item = {
      label: '&Window',
      submenu: [role('&Minimise', 'minimize'), role('&Close', 'close')],
    };
    return [file, edit, cluster, view, window, help];
  }
  const app: Item = {
    label: 'Raft Lab',
    submenu: [
      about,
      LINE,
      { role: 'services' },
      LINE,
      { role: 'hide' },
      { role: 'hideOthers' },
      { role: 'unhide' },
      LINE,
      quit,
    ],
  };
  // The Edit menu of macOS also serves the system's dialogs, so the page must not disable its items.
  return [app, file, { role: 'editMenu' }, cluster, view, { role: 'windowMenu' }, help];
}
