import { BrowserWindow, shell } from 'electron';
import type { HostedLab } from '../../service/windows/rpc';
import type { BrowserHost } from '../server/browserHost';
import { quit } from './quit';

/** How long the app runs without a connected tab, ms. A tab is disconnected while it loads or reloads. */
const WITHOUT_TAB_MS = 60_000;

/**
 * Moves the running lab from the app's window to the user's browser. The app then has no window to close, so it quits
 * after the last tab. A "Quit" dialog cannot replace the window: on macOS, a dialog without a parent blocks the lab.
 */
export class BrowserFallback {
  #host: Promise<BrowserHost> | null = null;
  #isInUse = false;
  #tabs = 0;
  #quitTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly lab: HostedLab,
    private readonly rendererFolder: string,
  ) {}

  get isInUse(): boolean {
    return this.#isInUse;
  }

  /** Opens a tab and closes the app's window. The window stays if the browser cannot be opened. */
  async open(): Promise<void> {
    const { url } = await (this.#host ??= this.#serve());
    await shell.openExternal(url);
    this.#isInUse = true;
    this.#countTabs(0);
    for (const window of BrowserWindow.getAllWindows()) window.destroy();
  }

  async #serve(): Promise<BrowserHost> {
    const { startBrowserHost } = await import('../server/browserHost');
    const lab: HostedLab = {
      files: this.lab.files,
      connect: (tab) => {
        const { api, close } = this.lab.connect(tab);
        this.#countTabs(1);
        return {
          api,
          close: () => {
            close();
            this.#countTabs(-1);
          },
        };
      },
    };
    return startBrowserHost({ lab, rendererFolder: this.rendererFolder, port: 0 });
  }

  #countTabs(change: number): void {
    this.#tabs += change;
    clearTimeout(this.#quitTimer);
    if (this.#tabs > 0) return;
    this.#quitTimer = setTimeout(quit, WITHOUT_TAB_MS);
  }
}
