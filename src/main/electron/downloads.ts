import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ipcMain, session, shell, type WebContents } from 'electron';
import { readPieces } from '../../lab/basics/inputFile';
import { removeDataFolder } from '../../lab/cluster/dataFolder';
import { writeOutput } from '../../lab/runs/outputFile';
import { messageOf } from '../../shared/basics/errors';
import { ipcChannel } from '../../shared/contract/bridge';
import type { SavedFile } from '../../shared/results/export';
import { checkOutput } from '../../service/protectedFiles';
import { isOurWindow } from './connections';
import type { InputsAt } from './openedFiles';
import type { AskForPath } from './saveDialog';

/**
 * Saves the window's downloads by the same rules as the command line's outputs, and tells the window each outcome.
 * Electron's own save dialog would let Chromium replace any file, so a download goes to a temporary folder first.
 */
export function setupDownloads(origin: string, inputsAt: InputsAt, askForPath: AskForPath): void {
  const savedPaths = new Set<string>();
  ipcMain.on(ipcChannel.showSaved, (event, path: unknown) => {
    if (isOurWindow(event, origin) && typeof path === 'string' && savedPaths.has(path)) showInFolder(path);
  });

  async function save(download: string, fileName: string, contents: WebContents): Promise<SavedFile> {
    const path = await askForPath(fileName, contents);
    if (path === null) return { fileName, state: 'cancelled' };
    await checkOutput(path, savedPaths.has(path) ? [] : await inputsAt(path));
    await writeOutput(path, readPieces(download));
    savedPaths.add(path);
    return { fileName, state: 'completed', path };
  }

  session.defaultSession.on('will-download', (event, item, contents) => {
    const fileName = item.getFilename();
    const tell = (saved: SavedFile): void => {
      if (!contents.isDestroyed()) contents.send(ipcChannel.saved, saved);
    };
    const fail = (error: unknown): void => {
      tell({ fileName, state: 'failed', problem: messageOf(error) });
    };
    try {
      // Electron takes the path only during this event. The next lab removes a folder of this name that was left behind.
      const folder = mkdtempSync(join(tmpdir(), `raft-lab-${process.pid}-`));
      const download = join(folder, 'download');
      item.setSavePath(download);
      item.once('done', (_done, state) => {
        const saving =
          state === 'completed'
            ? save(download, fileName, contents)
            : Promise.reject(new Error(`The temporary folder ${tmpdir()} may be full.`));
        void saving.finally(() => removeDataFolder(folder)).then(tell, fail);
      });
    } catch (error) {
      event.preventDefault();
      fail(error);
    }
  });
}

/** On a Linux desktop without a file manager on D-Bus, `showItemInFolder` opens the folder above the right one. */
function showInFolder(path: string): void {
  if (process.platform === 'linux') void shell.openPath(dirname(path));
  else shell.showItemInFolder(path);
}
