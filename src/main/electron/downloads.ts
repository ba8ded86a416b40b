import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { BrowserWindow, dialog, session, type WebContents } from 'electron';
import { readPieces } from '../../lab/basics/inputFile';
import { removeDataFolder } from '../../lab/cluster/dataFolder';
import { writeOutput } from '../../lab/runs/outputFile';
import { messageOf } from '../../shared/basics/errors';
import { ipcChannel } from '../../shared/contract/bridge';
import type { SavedFile } from '../../shared/results/export';
import { checkOutput } from '../../service/protectedFiles';
import type { InputsAt } from './openedFiles';

/** Resolves to null if the user cancels, or has closed the window. */
export type AskForPath = (defaultPath: string, contents: WebContents) => Promise<string | null>;

/**
 * Saves the window's downloads by the same rules as the command line's outputs, and tells the window each outcome.
 * Electron's own save dialog would let Chromium replace any file, so a download goes to a temporary folder first.
 */
export function setupDownloads(inputsAt: InputsAt, askForPath: AskForPath = showSaveDialog): void {
  const savedPaths = new Set<string>();
  let lastFolder = '';

  async function save(download: string, fileName: string, contents: WebContents): Promise<SavedFile> {
    const path = await askForPath(join(lastFolder, fileName), contents);
    if (path === null) return { fileName, state: 'cancelled' };
    lastFolder = dirname(path);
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

async function showSaveDialog(defaultPath: string, contents: WebContents): Promise<string | null> {
  const window = contents.isDestroyed() ? null : BrowserWindow.fromWebContents(contents);
  if (window === null) return null;
  const extension = extname(defaultPath).slice(1);
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    defaultPath,
    filters: [
      { name: extension.toUpperCase(), extensions: [extension] },
      { name: 'All files', extensions: ['*'] },
    ],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled ? null : filePath;
}
