import type { FileOffer } from '../../../shared/results/export';

export function save(fileName: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  // Revoke the URL after a delay, because revoking it immediately can cancel the download.
  setTimeout(() => {
    URL.revokeObjectURL(url);
  }, 10_000);
}

/**
 * Fetches a file that the lab has offered and saves it as a download, as a blob outside the JavaScript heap.
 *
 * @throws Error with a message for the user if the file cannot be fetched
 */
export async function download(offer: FileOffer): Promise<void> {
  // The transfer can fail midway if the run is deleted or the disk fails.
  const content = await fetch(offer.path)
    .then((answer) => (answer.ok ? answer.blob() : null))
    .catch(() => null);
  if (content === null)
    throw new Error(
      `${offer.fileName} could not be downloaded, so nothing was saved. Try exporting it again.`,
    );
  save(offer.fileName, content);
}
