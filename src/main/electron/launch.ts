import { join } from 'node:path';
import { app } from 'electron';
import { VERSION } from '../../service/version';
import { AppLog } from './appLog';
import { FailureReporter, onUnhandledFailure } from './failures';
import { setupLifecycle } from './lifecycle';

/** Starts the desktop app from the build output folder `out`. Never rejects: failures are logged and shown. */
export async function launch(out: string): Promise<void> {
  const userData = app.getPath('userData');
  const log = new AppLog(join(userData, 'raft-lab.log'));
  const failures = new FailureReporter(log);
  onUnhandledFailure((error) => void failures.fail(error));
  log.write(`Raft Lab ${VERSION} is starting on ${process.platform}-${process.arch}`);
  try {
    // Imported inside the try block so that a damaged installation is reported like any other failure.
    const { setupDesktop } = await import('./desktop');
    const runsFolder = process.env['RAFT_LAB_RUNS'] ?? join(userData, 'runs');
    const { lab, showWindow, nodesStarted } = await setupDesktop({ out, runsFolder, log });
    setupLifecycle(() => lab.close());
    await showWindow();
    failures.launched();
    // The window stays open if the nodes fail to start, because simulations and saved runs need no nodes.
    await nodesStarted().catch((error: unknown) => failures.report('Raft Lab cannot start its nodes', error));
  } catch (error) {
    await failures.fail(error);
  }
}
