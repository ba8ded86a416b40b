import { sep } from 'node:path';
import { ipcMain } from 'electron';
import { z } from 'zod';
import { targetOf } from '../../lab/runs/outputFile';
import { ipcChannel } from '../../shared/contract/bridge';
import { isOurWindow } from './connections';

/** Returns the window's inputs that a file saved as `path` could replace. */
export type InputsAt = (path: string) => Promise<readonly string[]>;

/** Remembers the files and folders that the user picks in the window or drops on it. The preload script reports them. */
export function setupOpenedFiles(origin: string): InputsAt {
  const opened = new Set<string>();
  ipcMain.on(ipcChannel.opened, (event, paths: unknown) => {
    if (!isOurWindow(event, origin)) return;
    for (const path of z.array(z.string()).catch([]).parse(paths)) if (path !== '') opened.add(path);
  });
  return async (path) => {
    const target = await targetOf(path);
    const inputs = await Promise.all([...opened].map(targetOf));
    return inputs.some((folder) => target.startsWith(folder + sep)) ? [...inputs, target] : inputs;
  };
}
