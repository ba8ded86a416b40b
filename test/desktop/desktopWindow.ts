import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { _electron, type ElectronApplication, type Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import type { AppCommand } from '../../src/main/electron/menuTemplate';
import type { MenuAction } from '../../src/shared/contract/bridge';
import { LabWindow } from '../e2e/labWindow';
import { PATIENCE_MS } from '../e2e/support';
import type { AppFolder } from './appFolder';
import { appCommand, expectNoErrors, type AppOptions } from './appProcess';

/** The desktop app under Playwright. Unlike the pages of test/e2e, its page draws at the full rate. */
export class DesktopWindow extends LabWindow {
  readonly #process: ChildProcess;
  readonly #exited: Promise<unknown>;
  /** Chromium's helper processes outlive a killed app, and write to its profile. They share its output pipes. */
  readonly #helpersExited: Promise<unknown>;

  private constructor(
    readonly app: ElectronApplication,
    page: Page,
    private readonly folder: AppFolder,
    private readonly options: AppOptions,
  ) {
    super(page);
    this.#process = app.process();
    this.#exited = once(this.#process, 'exit');
    this.#helpersExited = once(this.#process, 'close');
  }

  /** The caller must call `end`. */
  static async launch(folder: AppFolder, options: AppOptions = {}): Promise<DesktopWindow> {
    const command = appCommand(folder, options);
    const app = await _electron.launch({ ...command, chromiumSandbox: true, timeout: PATIENCE_MS });
    app.context().setDefaultTimeout(PATIENCE_MS);
    return new DesktopWindow(app, await app.firstWindow({ timeout: PATIENCE_MS }), folder, options);
  }

  /** An app that ends with the current test. */
  static async forTest(folder: AppFolder, options: AppOptions = {}): Promise<DesktopWindow> {
    const window = await DesktopWindow.launch(folder, options);
    onTestFinished(() => window.end());
    return window;
  }

  /** Waits for a leader, and returns its letter. */
  async leader(): Promise<string> {
    const words = this.page.getByText(/^\s*[A-Z]\s+leads term \d+/).first();
    return (await words.innerText()).trim().charAt(0);
  }

  /** The process IDs that the window lists for its nodes. */
  async nodePids(): Promise<number[]> {
    await this.button('Details').click();
    const details = await this.page.getByRole('dialog').innerText();
    await this.button('Details').click();
    await this.page.getByRole('dialog').waitFor({ state: 'detached' });
    return Array.from(details.matchAll(/(?<=pid )\d+/g), Number);
  }

  isEnabledInMenu(item: MenuAction | AppCommand | 'paste'): Promise<boolean> {
    return this.app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()!.getMenuItemById(id)!.enabled, item);
  }

  /** Clicks an item of the application menu, which Playwright's keys bypass, as soon as the item is enabled. */
  async chooseInMenu(item: MenuAction | AppCommand): Promise<void> {
    await expect.poll(() => this.isEnabledInMenu(item)).toBe(true);
    await this.app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()!.getMenuItemById(id)!.click(), item);
  }

  /** Sets the answers to the next dialogs. A null button shows the real message box, and a null path cancels. */
  async willAnswer(next: { buttons?: (string | null)[]; paths?: (string | null)[] }): Promise<void> {
    await this.app.evaluate((_electron, given) => Object.assign(globalThis.answers, given), next);
  }

  /** Closes the window as its close button does. */
  async clickClose(): Promise<void> {
    await this.app.evaluate(({ BrowserWindow }) => {
      setImmediate(() => {
        BrowserWindow.getAllWindows()[0]!.close();
      });
    });
  }

  /** Closes the window, and resolves to the app's exit code. */
  async close(): Promise<number | null> {
    await this.clickClose();
    return this.exitCode();
  }

  async exitCode(): Promise<number | null> {
    await this.#exited;
    return this.#process.exitCode;
  }

  /** Sends SIGKILL to the main process alone. */
  async kill(): Promise<void> {
    // On Windows, Playwright's child is a shell.
    process.kill(await this.app.evaluate(() => process.pid), 'SIGKILL');
    await this.#exited;
  }

  expectNoErrors(): void {
    expectNoErrors([...this.errors, ...this.folder.errors()], this.options);
  }

  /** Quits the app unless it has exited, and checks the page and the log for errors. */
  async end(): Promise<void> {
    if (this.#process.exitCode === null && this.#process.signalCode === null) {
      // On macOS, the app takes Playwright's quit for Quit in the Dock, and asks about a running job.
      await this.willAnswer({ buttons: ['Stop and quit'] });
      await this.app.close();
    }
    await this.#helpersExited;
    this.expectNoErrors();
  }

  protected override async savedPath(click: () => Promise<void>): Promise<string> {
    // The message that names the file is shown only briefly.
    const messages = await this.page.evaluateHandle(() => {
      const shown: string[] = [];
      new MutationObserver((changes) => {
        for (const { addedNodes } of changes)
          shown.push(...Array.from(addedNodes, (node) => node.textContent!));
      }).observe(document.querySelector('[aria-label="Messages"]')!, { childList: true });
      return shown;
    });
    await click();
    await expect.poll(() => messages.jsonValue()).toContainEqual(expect.stringMatching(/^Saved as /));
    return this.folder.calls('save').at(-1)!;
  }
}
