import { randomUUID } from 'node:crypto';
import type { OutgoingFile } from '../../lab/runs/outgoingFile';
import { OFFER_PATH, type FileOffer } from '../../shared/results/export';

/** Maximum number of files awaiting download. Beyond it the oldest is dropped and must be exported again. */
const MOST_WAITING = 16;

/** Files awaiting download by a window, each under an unguessable URL path. */
export class FileOffers {
  readonly #waiting = new Map<string, OutgoingFile>();

  offer(file: OutgoingFile): FileOffer {
    const path = `${OFFER_PATH}${randomUUID()}`;
    this.#waiting.set(path, file);
    const [oldest] = this.#waiting.keys();
    if (this.#waiting.size > MOST_WAITING && oldest !== undefined) this.#waiting.delete(oldest);
    const { fileName, mimeType, rows } = file;
    return { fileName, mimeType, path, rows };
  }

  /** Removes and returns the file offered at a URL path, or undefined if none. Each file can be fetched once. */
  take(path: string): OutgoingFile | undefined {
    const file = this.#waiting.get(path);
    this.#waiting.delete(path);
    return file;
  }
}

/** Returns HTTP headers that make a browser save the file under its name (RFC 6266) and never render it as a page. */
export function headersOf({ fileName, mimeType }: OutgoingFile): Readonly<Record<string, string>> {
  return {
    'Content-Type': mimeType,
    'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(fileName)}`,
  };
}
