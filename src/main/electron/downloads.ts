import { session } from 'electron';
import { ipcChannel } from '../../shared/contract/bridge';
import type { SavedFile } from '../../shared/results/export';

/** Notifies the window of each download's outcome, because the user can cancel Electron's save dialog. */
export function setupDownloads(): void {
  session.defaultSession.on('will-download', (_event, item, contents) => {
    item.once('done', (_done, state) => {
      if (contents.isDestroyed()) return;
      const saved: SavedFile = { fileName: item.getFilename(), path: item.getSavePath(), state };
      contents.send(ipcChannel.saved, saved);
    });
  });
}
