import { inspect } from 'node:util';
import { app, dialog } from 'electron';
import { messageOf } from '../../shared/basics/errors';
import type { AppLog } from './appLog';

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
  readonly #shownTitles = new Set<string>();

  constructor(private readonly log: Pick<AppLog, 'path' | 'write'>) {
    app.on('before-quit', () => {
      this.#isQuitting = true;
    });
  }

  /** Marks the launch as complete. Later failures do not exit the app, which may be running a sweep. */
  launched(): void {
    if (this.#phase === 'launching') this.#phase = 'running';
  }

  /** Logs and shows a failure, then exits with code 1 if the app is still launching. */
  async fail(error: unknown): Promise<void> {
    switch (this.#phase) {
      case 'launching':
        this.#phase = 'exiting';
        await this.report('Raft Lab cannot start', error);
        app.exit(1);
        return;
      case 'running':
        await this.report('Raft Lab has encountered an error', error);
        return;
      case 'exiting':
        this.log.write(inspect(error));
    }
  }

  /**
   * Logs an error and shows it in a dialog, once per title: the dialog blocks the main process, and errors may repeat.
   */
  async report(title: string, error: unknown): Promise<void> {
    this.log.write(`${title}: ${inspect(error)}`);
    if (this.#isQuitting || this.#shownTitles.has(title)) return;
    this.#shownTitles.add(title);
    // On Linux, there is no dialog before the app is ready.
    await app.whenReady();
    const { path } = this.log;
    const details = path === null ? 'No log file could be written.' : `Details are in ${path}`;
    dialog.showErrorBox(title, `${messageOf(error)}\n\n${details}`);
  }
}
