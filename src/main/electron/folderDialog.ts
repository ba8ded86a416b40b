import { dirname } from 'node:path';
import { app, BrowserWindow, dialog, ipcMain, type WebContents } from 'electron';
import { z } from 'zod';
import { ipcChannel } from '../../shared/contract/bridge';
import { isOurWindow } from './connections';

const nodeSchema = z.object({ nodeId: z.number() });

/**
 * Shows the dialog for the page's folder input, because Chromium's own says "Upload" and cannot be reworded.
 * `showDirectoryPicker` is no alternative: it needs a further permission, and restricts folders such as home.
 */
export function setupFolderDialog(origin: string): void {
  let lastParent: string | undefined;
  ipcMain.handle(ipcChannel.chooseFolder, async (event) => {
    const window = BrowserWindow.fromWebContents(event.sender);
    if (window === null || !isOurWindow(event, origin)) return;
    const { canceled, filePaths } = await dialog.showOpenDialog(window, {
      title: 'Open a folder of logs',
      defaultPath: lastParent ?? app.getPath('home'),
      properties: ['openDirectory'],
    });
    const [folder] = filePaths;
    if (canceled || folder === undefined || window.isDestroyed()) return;
    lastParent = dirname(folder);
    await fillFolderInput(event.sender, folder);
  });
}

/**
 * Gives the input its folder as Chromium's dialog would, which only the DevTools protocol can do; no port is opened.
 * Chromium lists the files and fires `change`, on which the preload script reports them as opened.
 */
async function fillFolderInput({ debugger: page }: WebContents, folder: string): Promise<void> {
  page.attach('1.3');
  try {
    const { root } = z.object({ root: nodeSchema }).parse(await page.sendCommand('DOM.getDocument'));
    const input = nodeSchema.parse(
      await page.sendCommand('DOM.querySelector', { ...root, selector: 'input[webkitdirectory]' }),
    );
    await page.sendCommand('DOM.setFileInputFiles', { ...input, files: [folder] });
  } finally {
    page.detach();
  }
}
