import type { FileOffer, WindowContent } from '../../../shared/results/export';

/** Revoking a blob's URL immediately can cancel its download. */
const REVOKE_MS = 10_000;

/** Opens the desktop app's save dialog, or starts the browser's download, which outlives the page. */
export function download({ fileName, path }: FileOffer): void {
  if (window.raftLab === undefined) clickLink(path, fileName);
  else window.raftLab.save(path);
}

/** Has the browser save content without the lab. */
export function downloadOffline(fileName: string, { text, encoding }: WindowContent): void {
  const bytes = encoding === 'utf8' ? text : Uint8Array.fromBase64(text);
  const url = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  clickLink(url, fileName);
  setTimeout(() => {
    URL.revokeObjectURL(url);
  }, REVOKE_MS);
}

function clickLink(href: string, fileName: string): void {
  Object.assign(document.createElement('a'), { href, download: fileName }).click();
}
