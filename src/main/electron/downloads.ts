import { dirname } from 'node:path';
import { ipcMain, session, shell } from 'electron';
import { writeOutput } from '../../lab/runs/outputFile';
import { ipcChannel } from '../../shared/contract/bridge';
import { checkOutput } from '../../service/protectedFiles';
import type { Destination } from '../../service/windows/fileTransfer';
import type { HostedLab } from '../../service/windows/rpc';
import { isOurWindow } from './connections';
import type { InputsAt } from './openedFiles';
import type { AskForPath } from './saveDialog';

/** Asks where to save the window's exports, and writes them by the same rules as the command line's outputs. */
export function setupDownloads(
  origin: string,
  lab: HostedLab,
  inputsAt: InputsAt,
  askForPath: AskForPath,
): void {
  const savedPaths = new Set<string>();
  ipcMain.on(ipcChannel.showSaved, (event, path: unknown) => {
    if (isOurWindow(event, origin) && typeof path === 'string' && savedPaths.has(path)) showInFolder(path);
  });

  function fileAt(path: string): Destination {
    return async (content) => {
      await checkOutput(path, savedPaths.has(path) ? [] : await inputsAt(path));
      await writeOutput(path, content);
      savedPaths.add(path);
      return path;
    };
  }

  ipcMain.on(ipcChannel.save, (event, offerPath: unknown) => {
    if (!isOurWindow(event, origin) || typeof offerPath !== 'string') return;
    const transfer = lab.files.offeredAt(offerPath);
    void transfer?.saveTo(async () => {
      const path = await askForPath(transfer.file.fileName, event.sender);
      return path === null ? null : fileAt(path);
    });
  });

  // A download by Chromium could replace any file.
  session.defaultSession.on('will-download', (event) => {
    event.preventDefault();
  });
}

/** On a Linux desktop without a file manager on D-Bus, `showItemInFolder` opens the folder above the right one. */
function showInFolder(path: string): void {
  if (process.platform === 'linux') void shell.openPath(dirname(path));
  else shell.showItemInFolder(path);
}
