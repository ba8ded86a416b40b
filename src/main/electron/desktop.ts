import { join, resolve } from 'node:path';
import { app, nativeTheme, powerSaveBlocker, session, type BrowserWindow } from 'electron';
import { setAudience } from '../../shared/basics/audience';
import { childSpawner } from '../../lab/spawn/childSpawner';
import type { Spawner } from '../../lab/spawn/spawner';
import { APP_ORIGIN } from '../../shared/contract/bridge';
import { openLab } from '../openLab';
import { writableFolder } from '../../service/folders';
import type { BlockSleep } from '../../service/jobs/sleepBlocker';
import { DesktopFile } from '../../service/preferences/desktopFile';
import { ownRunsFolder } from '../../service/preferences/userDataFolder';
import { listStaticFiles } from '../../service/windows/staticFiles';
import type { AppLog } from './appLog';
import { setupAppScheme, setupDevServer } from './appScheme';
import { BrowserFallback } from './browserFallback';
import { newCodeCacheFolder } from './codeCache';
import { setupConnections } from './connections';
import { setupContextMenu } from './contextMenu';
import { DesktopLab } from './desktopLab';
import { setupDownloads } from './downloads';
import { setupFolderDialog } from './folderDialog';
import { setupLockdown } from './lockdown';
import { setupMenu } from './menu';
import { setupOpenedFiles } from './openedFiles';
import { pageOrigin } from './pageOrigin';
import { showProgress } from './runningJob';
import { firstRunsFolder, RunsFolders } from './runsFolders';
import { saveDialog, type AskForPath } from './saveDialog';
import { withinLimit } from './timeLimit';
import { unpacked } from './unpacked';
import { utilitySpawner } from './utilitySpawner';
import { createWindow, loadPage } from './window';

/** Time limit for the built page to load, ms. */
const LOAD_MS = 60_000;
/** Time limit for a loaded page to connect to the lab, ms. A working page connects before it finishes loading. */
const CONNECT_MS = 10_000;
/** Time limit for the first nodes to start, ms. Electron reports no error or exit if a process fails to launch. */
const NODES_START_MS = 60_000;

export interface DesktopOptions {
  /** Path of the build output folder. */
  readonly out: string;
  /** Takes the place of the app's own runs folder and of a remembered one. */
  readonly runsFolder?: string | undefined;
  readonly log: AppLog;
  /** Takes the place of the save dialog. */
  readonly askForPath?: AskForPath;
}

export interface Desktop {
  readonly lab: DesktopLab;
  readonly browser: BrowserFallback;
  /** Resolves when the page has loaded and connected to the lab, or the window was closed before that. */
  readonly showWindow: () => Promise<BrowserWindow>;
  /** Resolves when the cluster that the window starts is running. */
  readonly nodesStarted: () => Promise<void>;
  /** Closes the lab, and waits until everything is on disk. */
  readonly close: () => Promise<void>;
}

/** Prevents system sleep until the returned function is called. On macOS this also disables App Nap. */
const blockSleep: BlockSleep = () => {
  const id = powerSaveBlocker.start('prevent-app-suspension');
  return () => {
    powerSaveBlocker.stop(id);
  };
};

/**
 * Plain child processes are faster than utility processes, whose every turn of the event loop passes through a second
 * thread. The fuses of a packaged app allow only utility processes.
 */
async function nodeSpawner(nodeEntry: string, log: AppLog): Promise<Spawner> {
  if (!app.isPackaged) return childSpawner(nodeEntry, log);
  return utilitySpawner(unpacked(nodeEntry), await newCodeCacheFolder(app.getPath('userData'), log), log);
}

/** Opens the lab in the runs folder of the last launch. The user's settings stay in the app's own folder. */
async function openRemembered({
  out,
  runsFolder,
  log,
}: DesktopOptions): Promise<{ lab: DesktopLab; remembered: DesktopFile; own: string }> {
  const userData = app.getPath('userData');
  const warnings: string[] = [];
  let warn = (message: string): void => void warnings.push(message);
  const remembered = new DesktopFile(userData, (message) => {
    warn(message);
  });
  await remembered.load();
  const own = await writableFolder(runsFolder ?? ownRunsFolder(userData));
  const first =
    runsFolder === undefined ? await firstRunsFolder(remembered.state.runsFolder, own, warn) : own;
  const spawner = await nodeSpawner(join(out, 'main/node.cjs'), log);
  const scenariosFolder = join(out, '../scenarios');
  setAudience('window');
  const lab = await DesktopLab.open(first, (folder) =>
    openLab({
      host: 'electron',
      spawner,
      scenariosFolder,
      runsFolder: folder,
      settingsFolder: own,
      blockSleep,
    }),
  );
  warn = lab.alert;
  for (const message of warnings) warn(message);
  return { lab, remembered, own };
}

/** Sets up the lab and everything its window needs, for a normal launch and for the self-test. */
export async function setupDesktop(options: DesktopOptions): Promise<Desktop> {
  const { out, log, askForPath } = options;
  const origin = pageOrigin(app.isPackaged, process.env);
  const isBuiltPage = origin === APP_ORIGIN;
  await app.whenReady();
  // From its first use, a session downloads a dictionary per language, even if no window checks spelling.
  session.defaultSession.setSpellCheckerLanguages([]);
  const { lab, remembered, own } = await openRemembered(options);
  nativeTheme.themeSource = (await lab.service.api.preferences()).theme ?? 'system';
  if (isBuiltPage) setupAppScheme(await listStaticFiles(join(out, 'renderer')));
  else setupDevServer(origin);
  setupLockdown(origin);
  setupDownloads(origin, lab, setupOpenedFiles(origin), askForPath ?? saveDialog(remembered));
  setupFolderDialog(origin);
  const connected = setupConnections(lab, origin);
  return {
    lab,
    browser: new BrowserFallback(lab, join(out, 'renderer')),
    async showWindow() {
      const window = createWindow(join(out, 'preload/index.cjs'), remembered, log);
      const ofCommandLine = [join(out, '../runs'), resolve('runs')];
      const folders = new RunsFolders(window, { lab, remembered, origin, own, ofCommandLine });
      setupMenu(window, { origin, folders, remembered, log, lab });
      setupContextMenu(window);
      showProgress(window, lab);
      const loaded = loadPage(window, `${origin}/`);
      // The development server shows a page's errors itself, and reloads it when they are fixed.
      if (!isBuiltPage) return loaded.then(() => window);
      await withinLimit(loaded, LOAD_MS, "The window's page did not load.");
      if (window.isDestroyed()) return window;
      const closed = new Promise<void>((onClosed) => window.once('closed', onClosed));
      await withinLimit(Promise.race([connected, closed]), CONNECT_MS, "The window's page did not start.");
      return window;
    },
    close: () => lab.close().finally(() => remembered.flush()),
    nodesStarted: () =>
      withinLimit(
        lab.service.firstClusterStarted(),
        NODES_START_MS,
        `The nodes did not start within ${NODES_START_MS / 1000} s.`,
      ),
  };
}
