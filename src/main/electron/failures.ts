import { setImmediate as nextTurn } from 'node:timers/promises';
import { inspect } from 'node:util';
import { app, type WebContents } from 'electron';
import { messageOf } from '../../shared/basics/errors';
import type { AppLog } from './appLog';
import type { BrowserFallback } from './browserFallback';
import { ask } from './dialogs';
import type { Launcher } from './launcher';
import { onCertainQuit, quit } from './quit';

type Browser = Pick<BrowserFallback, 'isInUse' | 'open'>;

const BROWSER_BUTTON = 'Open in Browser';
const BUTTON_HINT = 'In your browser, Raft Lab keeps running until one minute after you close its last tab.';
const COMMAND_HINT =
  'To use Raft Lab in your browser instead, run "raft-lab serve --open" from its npm package, or "npm start -- --browser" in a clone.';

/** The window is reloaded without a question, unless it has crashed this often within this time. */
const REPEATED_CRASHES = { count: 3, withinMs: 5 * 60_000 } as const;

class PageCrash extends Error {
  readonly #contents: WebContents;

  constructor(contents: WebContents, reason: string, exitCode: number) {
    super(`The window's process exited (${reason}, exit code ${exitCode}).`);
    this.#contents = contents;
  }

  reload(): void {
    if (!this.#contents.isDestroyed()) this.#contents.reload();
  }
}

/** Calls `listener` for every error that nothing else handles, in place of Electron's own dialog. */
export function onUnhandledFailure(listener: (error: unknown) => void): void {
  process.on('uncaughtException', listener);
  process.on('unhandledRejection', listener);
  app.on('render-process-gone', (_event, contents, { reason, exitCode }) => {
    if (reason === 'clean-exit') return;
    listener(new PageCrash(contents, reason, exitCode));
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
  #alert: ((message: string) => void) | null = null;
  #crashesMs: readonly number[] = [];
  readonly #shownTitles = new Set<string>();

  constructor(
    private readonly log: Pick<AppLog, 'path' | 'write'>,
    private readonly launcher: Pick<Launcher, 'isWaiting' | 'tell'>,
  ) {
    onCertainQuit(() => {
      this.#isQuitting = true;
      launcher.tell('closed');
    });
  }

  /** Adds a button for the browser to later dialogs. @param alert shows a message in the window */
  offer(browser: Browser, alert: (message: string) => void): void {
    this.#alert = alert;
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
        if (error instanceof PageCrash) await this.#recover(error);
        else await this.#report('Raft Lab has encountered an error', error, this.#browser);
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

  async #recover(crash: PageCrash): Promise<void> {
    this.log.write(crash.message);
    // A reload from inside `render-process-gone` can crash the main process.
    await nextTurn();
    if (this.#isQuitting) return;
    const nowMs = performance.now();
    this.#crashesMs = [...this.#crashesMs.filter((atMs) => nowMs - atMs < REPEATED_CRASHES.withinMs), nowMs];
    if (this.#crashesMs.length >= REPEATED_CRASHES.count && !(await this.#wantsReload(crash))) return;
    this.#alert?.('The window crashed and was reloaded. The cluster and any measurement kept running.');
    crash.reload();
  }

  async #wantsReload(crash: PageCrash): Promise<boolean> {
    const chosen = await ask({
      type: 'error',
      message: 'The window of Raft Lab keeps crashing',
      detail: this.#detail(crash, `${BUTTON_HINT} If you quit, finished trials are kept.`),
      buttons: ['Quit', BROWSER_BUTTON, 'Reload'],
      safe: 'Reload',
    });
    if (chosen === 'Quit') quit();
    const hasMoved = chosen === BROWSER_BUTTON && (await this.#openBrowser());
    return !hasMoved && !this.#isQuitting;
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
   * Logs an error and shows it in a dialog, once per title, because errors may repeat.
   * Returns whether the lab has moved to the browser.
   */
  async #report(title: string, error: unknown, browser: Browser | null): Promise<boolean> {
    this.log.write(`${title}: ${inspect(error)}`);
    if (this.#isQuitting || this.#shownTitles.has(title)) return false;
    this.#shownTitles.add(title);
    // There is no message box before the app is ready.
    await app.whenReady();
    // On macOS, a dialog without a window blocks the main process, and so the lab that the browser shows.
    if (process.platform === 'darwin' && this.#browser?.isInUse === true) return false;
    const chosen = await ask({
      type: 'error',
      message: title,
      detail: this.#detail(error, browser === null ? COMMAND_HINT : BUTTON_HINT),
      buttons: browser === null ? ['Close'] : [BROWSER_BUTTON, 'Close'],
      safe: 'Close',
    });
    return chosen === BROWSER_BUTTON && this.#openBrowser();
  }

  #detail(error: unknown, hint: string): string {
    const { path } = this.log;
    const details = path === null ? 'No log file could be written.' : `Details are in ${path}`;
    return [messageOf(error), hint, details].join('\n\n');
  }

  async #openBrowser(): Promise<boolean> {
    if (this.#browser === null) return false;
    return this.#browser.open().then(
      () => true,
      (cause: unknown) => this.#report('Raft Lab cannot open your browser', cause, null),
    );
  }
}
