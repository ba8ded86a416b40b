import { app, Menu, nativeTheme, shell, type BrowserWindow } from 'electron';
import type { DesktopFile } from '../../service/preferences/desktopFile';
import { same } from '../../shared/basics/same';
import { ipcChannel, menuActions, type MenuAction, type OfferedFolder } from '../../shared/contract/bridge';
import { pageStateSchema, type PageState } from '../../shared/contract/pageState';
import { showAbout } from './about';
import type { AppLog } from './appLog';
import { isOurWindow } from './connections';
import { finishExports, type ExportingLab } from './finishExports';
import { menuTemplate, type MenuContent } from './menuTemplate';
import { saveEdits } from './pageEdits';
import type { RunsFolders } from './runsFolders';
import { zoom } from './windowPlace';

const FIELD_ITEMS = ['redo', 'cut', 'paste', 'delete', 'selectAll'];
const OWNERS: Readonly<Record<OfferedFolder['owner'], string>> = {
  app: 'The &app’s',
  'command line': 'The &command line’s',
};

export interface MenuOptions {
  readonly origin: string;
  readonly folders: RunsFolders;
  readonly remembered: DesktopFile;
  readonly log: Pick<AppLog, 'path'>;
  readonly lab: ExportingLab;
}

/** Installs the application menu, whose items and theme follow what the window's page reports. */
export function setupMenu(window: BrowserWindow, options: MenuOptions): void {
  const { origin, folders } = options;
  const page = window.webContents;
  const commands = commandsOf(window, options);
  /** Null while no page runs. */
  let state: PageState | null = null;
  let offered: readonly OfferedFolder[] = [];
  let menu: Electron.Menu;

  async function perform(action: MenuAction): Promise<void> {
    if (action === 'undo' && state?.isTyping === true) {
      page.undo();
      return;
    }
    // A click has toggled a check mark, which only the page may change.
    update();
    // A page may open a file dialog only after a user gesture, and Chromium does not count a menu item as one.
    await page.executeJavaScript('', true);
    page.send(ipcChannel.menuAction, action);
  }

  function install(): void {
    const otherRunsFolders = offered.map(({ owner, path }) => ({
      label: `${OWNERS[owner]}: ${path.replaceAll('&', '&&')}`,
      click: () => void folders.switchTo(path),
    }));
    menu = Menu.buildFromTemplate(
      menuTemplate({ perform: (action) => void perform(action), commands, otherRunsFolders }),
    );
    update();
    Menu.setApplicationMenu(menu);
  }

  /** Changes the items in place, because a new menu would close the one that the user has open. */
  function update(): void {
    const enable = (id: string, enabled = false) =>
      Object.assign(menu.getMenuItemById(id) ?? {}, { enabled });
    for (const id of menuActions) enable(id, state?.available.includes(id));
    for (const id of FIELD_ITEMS) enable(id, state?.isTyping);
    if (state?.isTyping === true) enable('undo', true);
    enable('copy', state !== null && (state.isTyping || state.hasSelection));
    enable('back', state?.hasDialog === false && page.navigationHistory.canGoBack());
    enable('forward', state?.hasDialog === false && page.navigationHistory.canGoForward());
    Object.assign(menu.getMenuItemById('pauseView') ?? {}, { checked: state?.isViewPaused === true });
  }

  function follow(next: PageState | null): void {
    state = next;
    if (next !== null && next.theme !== nativeTheme.themeSource) nativeTheme.themeSource = next.theme;
    update();
  }

  async function offerFolders(): Promise<void> {
    const others = await folders.others();
    if (window.isDestroyed() || same(others, offered)) return;
    offered = others;
    install();
  }

  install();
  page.ipc.on(ipcChannel.pageState, (event, reported: unknown) => {
    if (isOurWindow(event, origin)) follow(pageStateSchema.parse(reported));
  });
  page.on('did-navigate-in-page', update);
  page.on('did-navigate', () => {
    follow(null);
    void offerFolders();
  });
  page.on('render-process-gone', () => {
    follow(null);
  });
  window.on('focus', () => void offerFolders());
  // Electron, unlike a browser, ignores the mouse's back and forward buttons by default.
  window.on('app-command', (_event, command) => {
    if (state?.hasDialog !== false) return;
    if (command === 'browser-backward') commands.back();
    if (command === 'browser-forward') commands.forward();
  });
  // macOS still shows the menu after the lab has moved to the browser.
  window.once('closed', () => {
    Menu.setApplicationMenu(Menu.buildFromTemplate([{ label: app.name, submenu: [{ role: 'quit' }] }]));
  });
}

function commandsOf(
  window: BrowserWindow,
  { folders, remembered, log, lab }: MenuOptions,
): MenuContent['commands'] {
  const page = window.webContents;
  async function open(path: string): Promise<void> {
    const problem = await shell.openPath(path);
    if (problem !== '') lab.alert(`${path} cannot be opened: ${problem}`);
  }
  const zoomTo = (direction: Parameters<typeof zoom>[2]) => () => {
    zoom(window, remembered, direction);
  };
  return {
    showRunsFolder: () => open(folders.current),
    chooseRunsFolder: () => folders.choose(),
    // Closing the window asks about a running job.
    quit: () => {
      window.close();
    },
    back: () => {
      page.navigationHistory.goBack();
    },
    forward: () => {
      page.navigationHistory.goForward();
    },
    reload: async () => {
      if (!(await finishExports(lab, 'reload'))) return;
      await saveEdits(page);
      if (!page.isDestroyed()) page.reload();
    },
    resetZoom: zoomTo('reset'),
    zoomIn: zoomTo('in'),
    zoomOut: zoomTo('out'),
    openLog: async () => {
      if (log.path === null) lab.alert('No log file could be written.');
      else await open(log.path);
    },
    about: showAbout,
  };
}
