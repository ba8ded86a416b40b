import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, parse } from 'node:path';
import { app, BrowserWindow, dialog, type WebContents } from 'electron';
import type { DesktopFile } from '../../service/preferences/desktopFile';
import { ask } from './dialogs';

/** Resolves to null if the user cancels, or has closed the window. */
export type AskForPath = (fileName: string, contents: WebContents) => Promise<string | null>;

/** A name such as `latency 0.3` or `etcd-3.5-lan` has a dot, but no extension. */
const EXTENSION = /\.[a-z][a-z\d]{0,5}$/i;

/** Asks where to save a file. An existing file is returned only if the user has agreed to replace it. */
export function saveDialog(remembered: Pick<DesktopFile, 'state' | 'update'>): AskForPath {
  return async (fileName, contents) => {
    const extension = extname(fileName).slice(1);
    let proposed = join(startFolder(remembered.state.saveFolder), fileName);
    for (;;) {
      const window = contents.isDestroyed() ? null : BrowserWindow.fromWebContents(contents);
      if (window === null) return null;
      const { canceled, filePath } = await dialog.showSaveDialog(window, {
        defaultPath: unusedPath(proposed),
        filters: [
          { name: extension.toUpperCase(), extensions: [extension] },
          { name: 'All files', extensions: ['*'] },
        ],
        properties: ['createDirectory'],
      });
      if (canceled) return null;
      const path = EXTENSION.test(filePath) ? filePath : `${filePath}.${extension}`;
      // The dialogs of macOS and Windows always ask. GTK's ignores `showOverwriteConfirmation` in Electron 41.
      const hasAsked = process.platform !== 'linux' && path === filePath;
      if (hasAsked || !existsSync(path) || (await mayReplace(path))) {
        remembered.update({ saveFolder: dirname(path) });
        return path;
      }
      proposed = path;
    }
  };
}

function startFolder(last: string | undefined): string {
  if (last !== undefined && existsSync(last)) return last;
  const home = app.getPath('home');
  // A Linux system without XDG user folders names the home folder as Downloads.
  const downloads = [app.getPath('downloads'), join(home, 'Downloads')];
  return downloads.find((folder) => folder !== home && existsSync(folder)) ?? home;
}

function unusedPath(wanted: string): string {
  const { dir, name, ext } = parse(wanted);
  let path = wanted;
  for (let copy = 2; existsSync(path); copy++) path = join(dir, `${name}-${copy}${ext}`);
  return path;
}

async function mayReplace(path: string): Promise<boolean> {
  const answer = await ask({
    type: 'warning',
    message: `Replace “${basename(path)}”?`,
    detail: `A file with this name already exists in ${dirname(path)}. Its contents would be lost.`,
    buttons: ['Choose another name', 'Replace'],
    safe: 'Choose another name',
  });
  return answer === 'Replace';
}
