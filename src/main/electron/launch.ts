import { join } from 'node:path';
import { app } from 'electron';
import { ownRunsFolder } from '../../service/preferences/userDataFolder';
import { VERSION } from '../../service/version';
import { AppLog } from './appLog';
import { FailureReporter, onUnhandledFailure } from './failures';
import { presetGtkTheme } from './gtkTheme';
import { Launcher } from './launcher';
import { setupLifecycle } from './lifecycle';
import { isOnlyInstance } from './singleInstance';

/**
 * Starts the desktop app from the build output folder `out`, unless the app is already running. Never rejects: failures
 * are logged and shown.
 */
export async function launch(out: string): Promise<void> {
  const userData = app.getPath('userData');
  const log = new AppLog(join(userData, 'raft-lab.log'));
  const launcher = new Launcher(process.env['RAFT_LAB_LAUNCH_FILE'], log);
  // A browser that the app opens must not pass the file on to an app that the browser starts.
  delete process.env['RAFT_LAB_LAUNCH_FILE'];
  const failures = new FailureReporter(log, launcher);
  onUnhandledFailure((error) => void failures.fail(error));
  try {
    if (!isOnlyInstance(userData)) {
      launcher.tell('second-instance');
      app.quit();
      return;
    }
    log.info(`Raft Lab ${VERSION} is starting on ${process.platform}-${process.arch}`);
    launcher.tell('started');
    const runsFolder = process.env['RAFT_LAB_RUNS'];
    const unsetGtkTheme = presetGtkTheme(runsFolder ?? ownRunsFolder(userData));
    // Imported inside the try block so that a damaged installation is reported like any other failure.
    const { setupDesktop } = await import('./desktop');
    const { lab, browser, showWindow, nodesStarted, close } = await setupDesktop({ out, runsFolder, log });
    setupLifecycle({ lab, close }, browser);
    failures.offer(browser, lab.alert);
    const window = await showWindow().finally(unsetGtkTheme);
    // Electron begins to quit only later, when the start would already have been reported as ready.
    if (window.isDestroyed()) launcher.tell('closed');
    failures.launched();
    await nodesStarted().then(
      () => {
        launcher.tell('ready');
      },
      (error: unknown) => failures.nodesFailed(error),
    );
  } catch (error) {
    await failures.launchFailed(error);
  }
}
