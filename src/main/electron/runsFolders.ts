import { existsSync } from 'node:fs';
import { dialog, type BrowserWindow } from 'electron';
import { hasRuns } from '../../lab/runs/library';
import { isResult } from '../../lab/runs/recognise';
import { writableFolder } from '../../service/folders';
import type { DesktopFile } from '../../service/preferences/desktopFile';
import { messageOf } from '../../shared/basics/errors';
import { ipcChannel, type OfferedFolder } from '../../shared/contract/bridge';
import { isOurWindow } from './connections';
import type { DesktopLab } from './desktopLab';
import { finishExports } from './finishExports';
import { saveEdits } from './pageEdits';
import { mayStop } from './runningJob';

/** Returns the remembered runs folder, or else `own` after a warning. A missing folder may be an unmounted drive. */
export async function firstRunsFolder(
  remembered: string | undefined,
  own: string,
  warn: (message: string) => void,
): Promise<string> {
  if (remembered === undefined) return own;
  try {
    if (!existsSync(remembered)) throw new Error(`The runs folder ${remembered} was not found.`);
    return await writableFolder(remembered);
  } catch (error) {
    warn(`${messageOf(error)} For now, runs are kept in ${own}.`);
    return own;
  }
}

export interface RunsFoldersOptions {
  readonly lab: DesktopLab;
  readonly remembered: DesktopFile;
  readonly origin: string;
  /** The folder that the app uses unless the user switches. */
  readonly own: string;
  /** The folders in which the command line may have left runs. */
  readonly ofCommandLine: readonly string[];
}

/** Offers other runs folders in the File menu and on the Runs screen, and switches to them. */
export class RunsFolders {
  #isSwitching = false;

  constructor(
    private readonly window: BrowserWindow,
    private readonly options: RunsFoldersOptions,
  ) {
    const { ipc } = window.webContents;
    ipc.handle(ipcChannel.otherRunsFolders, (event) =>
      isOurWindow(event, options.origin) ? this.others() : [],
    );
    ipc.handle(ipcChannel.switchRunsFolder, async (event, path: unknown) => {
      if (!isOurWindow(event, options.origin)) return;
      const offered = (await this.others()).find((folder) => folder.path === path);
      await (offered === undefined ? this.choose() : this.switchTo(offered.path));
    });
  }

  get current(): string {
    return this.options.lab.runsFolder;
  }

  async others(): Promise<OfferedFolder[]> {
    const folders: OfferedFolder[] = [{ path: this.options.own, owner: 'app' }];
    for (const path of this.options.ofCommandLine) {
      if (folders.every((folder) => folder.path !== path) && (await hasRuns(path)))
        folders.push({ path, owner: 'command line' });
    }
    return folders.filter(({ path }) => path !== this.current);
  }

  async choose(): Promise<void> {
    const { filePaths } = await dialog.showOpenDialog(this.window, {
      title: 'Choose a runs folder',
      buttonLabel: 'Use this folder',
      defaultPath: this.current,
      properties: ['openDirectory', 'createDirectory'],
    });
    if (filePaths[0] !== undefined) await this.switchTo(filePaths[0]);
  }

  /** Shows the runs of another folder, and remembers the choice. A failure is shown in the window. */
  async switchTo(path: string): Promise<void> {
    if (this.#isSwitching) return;
    this.#isSwitching = true;
    const { lab, remembered, own } = this.options;
    try {
      if (isResult(path, 'run'))
        throw new Error(`${path} is a single run: choose the folder that contains it.`);
      const folder = await writableFolder(path);
      if (folder !== this.current) {
        if (!(await finishExports(lab, 'switch folders'))) return;
        if (!(await mayStop(lab.job, 'switch folders'))) return;
        await this.#reopenIn(folder);
      }
      remembered.update({ runsFolder: folder === own ? undefined : folder });
    } catch (error) {
      lab.alert(messageOf(error));
    } finally {
      this.#isSwitching = false;
    }
  }

  async #reopenIn(folder: string): Promise<void> {
    const page = this.window.webContents;
    await saveEdits(page);
    // The address and the history may name runs and sweeps that the new folder lacks.
    await page.executeJavaScript("history.replaceState(null, '', '#/runs')");
    await this.options.lab.switchTo(folder);
    if (page.isDestroyed()) return;
    page.navigationHistory.clear();
    page.reload();
  }
}
