import type { WebContents } from 'electron';
import { ipcChannel } from '../../shared/contract/bridge';

/** Longest wait for the page, ms. A page that hangs must not prevent a quit or a reload. */
const PATIENCE_MS = 5000;

/** Has the page apply what was typed, and waits until the lab has stored it. Call before the page is unloaded. */
export async function saveEdits(page: WebContents): Promise<void> {
  if (page.isDestroyed() || page.isCrashed() || page.isLoading()) return;
  const { ipc } = page;
  await new Promise<void>((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      ipc.off(ipcChannel.editsSaved, done);
      page.off('render-process-gone', done);
      resolve();
    };
    const timer = setTimeout(done, PATIENCE_MS);
    ipc.on(ipcChannel.editsSaved, done);
    page.on('render-process-gone', done);
    page.send(ipcChannel.saveEdits);
  });
}
