import { join } from 'node:path';
import { app, powerSaveBlocker, session, type BrowserWindow } from 'electron';
import type { Cluster } from '../../lab/cluster/cluster';
import { childSpawner } from '../../lab/spawn/childSpawner';
import type { Spawner } from '../../lab/spawn/spawner';
import { APP_ORIGIN } from '../../shared/contract/bridge';
import { openLab } from '../openLab';
import { writableFolder } from '../../service/folders';
import type { BlockSleep } from '../../service/jobs/sleepBlocker';
import type { LabService } from '../../service/labService';
import { DesktopFile } from '../../service/preferences/desktopFile';
import { listStaticFiles } from '../../service/windows/staticFiles';
import type { AppLog } from './appLog';
import { setupAppScheme, setupDevServer } from './appScheme';
import { BrowserFallback } from './browserFallback';
import { newCodeCacheFolder } from './codeCache';
import { setupConnections } from './connections';
import { setupDownloads } from './downloads';
import { setupLockdown } from './lockdown';
import { setupMenu } from './menu';
import { setupOpenedFiles } from './openedFiles';
import { pageOrigin } from './pageOrigin';
import { saveDialog, type AskForPath } from './saveDialog';
import { withinLimit } from './timeLimit';
import { unpacked } from './unpacked';
import { utilitySpawner } from './utilitySpawner';
import { openWindow } from './window';

/** Time limit for the built page to load, ms. */
const LOAD_MS = 60_000;
/** Time limit for a loaded page to connect to the lab, ms. A working page connects before it finishes loading. */
const CONNECT_MS = 10_000;
/** Time limit for the first nodes to start, ms. Electron reports no error or exit if a process fails to launch. */
const NODES_START_MS = 60_000;

export interface DesktopOptions {
  /** Path of the build output folder. */
  readonly out: string;
  readonly runsFolder: string;
  readonly log: AppLog;
  /** Takes the place of the save dialog. */
  readonly askForPath?: AskForPath;
}

export interface Desktop {
  readonly lab: LabService<Cluster>;
  readonly browser: BrowserFallback;
  /** Resolves when the page has loaded and connected to the lab, or the window was closed before that. */
  readonly showWindow: () => Promise<BrowserWindow>;
  /** Resolves when the cluster that the window starts is running. */
  readonly nodesStarted: () => Promise<void>;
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

/** Sets up the lab and everything its window needs, for a normal launch and for the self-test. */
export async function setupDesktop({ out, runsFolder, log, askForPath }: DesktopOptions): Promise<Desktop> {
  const origin = pageOrigin(app.isPackaged, process.env);
  const isBuiltPage = origin === APP_ORIGIN;
  await app.whenReady();
  // From its first use, a session downloads a dictionary per language, even if no window checks spelling.
  session.defaultSession.setSpellCheckerLanguages([]);
  const lab = await openLab({
    host: 'electron',
    spawner: await nodeSpawner(join(out, 'main/node.cjs'), log),
    scenariosFolder: join(out, '../scenarios'),
    runsFolder: await writableFolder(runsFolder),
    blockSleep,
  });
  if (isBuiltPage) setupAppScheme(await listStaticFiles(join(out, 'renderer')), lab.files);
  else setupDevServer(origin, lab.files);
  setupLockdown(origin);
  const remembered = new DesktopFile(app.getPath('userData'), (problem) => {
    lab.alert(problem);
  });
  await remembered.load();
  setupDownloads(origin, setupOpenedFiles(origin), askForPath ?? saveDialog(remembered));
  setupMenu();
  const connected = setupConnections(lab, origin);
  return {
    lab,
    browser: new BrowserFallback(lab, join(out, 'renderer')),
    async showWindow() {
      const opened = openWindow(join(out, 'preload/index.cjs'), origin, log);
      // The development server shows a page's errors itself, and reloads it when they are fixed.
      if (!isBuiltPage) return opened;
      const window = await withinLimit(opened, LOAD_MS, "The window's page did not load.");
      if (window.isDestroyed()) return window;
      const closed = new Promise<void>((resolve) => window.once('closed', resolve));
      await withinLimit(Promise.race([connected, closed]), CONNECT_MS, "The window's page did not start.");
      return window;
    },
    nodesStarted: () =>
      withinLimit(
        lab.firstClusterStarted(),
        NODES_START_MS,
        `The nodes did not start within ${NODES_START_MS / 1000} s.`,
      ),
  };
}
