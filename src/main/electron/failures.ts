import { inspect } from 'node:util';
import { app, dialog } from 'electron';
import { messageOf } from '../../shared/basics/errors';
import type { AppLog } from './appLog';
import type { BrowserFallback } from './browserFallback';
import type { Launcher } from './launcher';

type Browser = Pick<BrowserFallback, 'open'>;

const BROWSER_BUTTON = 'Open in Browser';
const BUTTON_HINT = 'In your browser, Raft Lab keeps running until one minute after you close its last tab.';
const COMMAND_HINT =
  'To use Raft Lab in your browser instead, run "raft-lab serve --open" from its npm package, or "npm start -- --browser" in a clone.';

/** Calls `listener` for every error that nothing else handles, in place of Electron's own dialog. */
export function onUnhandledFailure(listener: (error: unknown) => void): void {
  process.on('uncaughtException', listener);
  process.on('unhandledRejection', listener);
  app.on('render-process-gone', (_event, _contents, { reason, exitCode }) => {
    if (reason === 'clean-exit') return;
    listener(new Error(`The window's process exited (${reason}, exit code ${exitCode}).`));
  });
  app.on('web-contents-created', (_event, contents) => {
    contents.on('preload-error', (_failure, path, cause) => {
      listener(new Error(`The window's preload script ${path} failed: ${cause.message}`, { cause }));
    });
  });
}

export class FailureReporter {
  #phase: 'launching' | 'running' | 'exiting' = 'launching';
  /** Suppresses error dialogs on quit: a logout kills the renderer and the nodes, and a dialog would block it. */
  #isQuitting = false;
  #browser: Browser | null = null;
  readonly #shownTitles = new Set<string>();

  constructor(
    private readonly log: Pick<AppLog, 'path' | 'write'>,
    private readonly launcher: Pick<Launcher, 'isWaiting' | 'tell'>,
  ) {
    app.on('before-quit', () => {
      this.#isQuitting = true;
      launcher.tell('closed');
    });
  }

  /** Adds a button for the browser to later dialogs. */
  offer(browser: Browser): void {
    this.#browser = browser;
  }

  /** Marks the window as working. Later failures do not exit the app, which may be running a sweep. */
  launched(): void {
    if (this.#phase !== 'launching') return;
    this.#phase = 'running';
    this.launcher.tell('window');
  }

  /** Logs and shows a failure. If the app is still launching, exits with code 1 unless the user chooses the browser. */
  async fail(error: unknown): Promise<void> {
    if (this.#leaveToLauncher(error)) return;
    switch (this.#phase) {
      case 'launching':
        this.#phase = 'exiting';
        if (await this.#report('Raft Lab cannot start', error, this.#browser)) this.#phase = 'running';
        else app.exit(1);
        return;
      case 'running':
        await this.#report('Raft Lab has encountered an error', error, this.#browser);
        return;
      case 'exiting':
        this.log.write(inspect(error));
    }
  }

  /** Reports an error that ended the launch. After an earlier failure it is a consequence, and is only logged. */
  async launchFailed(error: unknown): Promise<void> {
    if (this.#phase === 'launching') await this.fail(error);
    else this.log.write(inspect(error));
  }

  /**
   * Without a launcher the window stays open, because simulations and saved runs need no nodes. The dialog has no button
   * for the browser, in which this app would start its nodes in the same way.
   */
  async nodesFailed(error: unknown): Promise<void> {
    if (!this.#leaveToLauncher(error)) await this.#report('Raft Lab cannot start its nodes', error, null);
  }

  /** Exits if a launcher is waiting, which then opens the browser. A dialog would delay that, and may be invisible. */
  #leaveToLauncher(error: unknown): boolean {
    if (!this.launcher.isWaiting) return false;
    this.#phase = 'exiting';
    this.#isQuitting = true;
    this.log.write(`Raft Lab cannot start: ${inspect(error)}`);
    this.launcher.tell('failed', messageOf(error));
    app.exit(1);
    return true;
  }

  /**
   * Logs an error and shows it in a dialog, once per title: the dialog blocks the main process, and errors may repeat.
   * Returns whether the lab has moved to the browser.
   */
  async #report(title: string, error: unknown, browser: Browser | null): Promise<boolean> {
    this.log.write(`${title}: ${inspect(error)}`);
    if (this.#isQuitting || this.#shownTitles.has(title)) return false;
    this.#shownTitles.add(title);
    // There is no message box before the app is ready.
    await app.whenReady();
    const { path } = this.log;
    const details = path === null ? 'No log file could be written.' : `Details are in ${path}`;
    const buttons = browser === null ? ['Close'] : [BROWSER_BUTTON, 'Close'];
    const chosen = dialog.showMessageBoxSync({
      type: 'error',
      message: title,
      detail: [messageOf(error), browser === null ? COMMAND_HINT : BUTTON_HINT, details].join('\n\n'),
      buttons,
      cancelId: buttons.length - 1,
      noLink: true,
    });
    if (browser === null || buttons[chosen] !== BROWSER_BUTTON) return false;
    return browser.open().then(
      () => true,
      (cause: unknown) => this.#report('Raft Lab cannot open your browser', cause, null),
    );
  }
}
