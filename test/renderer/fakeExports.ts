import type { LabApi } from '../../src/shared/contract/calls';
import { OFFER_PATH, type ExportOutcome, type FileOffer } from '../../src/shared/results/export';

/** The lab's side of exports. A file counts as saved as soon as its content is known. */
export class FakeExports {
  /** The files that the window has made, in the order of their offers. `text` is missing until it is supplied. */
  readonly files: (FileOffer & { text?: string })[] = [];
  readonly #outcomes = new Map<string, Promise<ExportOutcome>>();
  readonly #endings = new Map<string, (outcome: ExportOutcome) => void>();

  offer(fileName: string, rows: number | null = null): Promise<FileOffer> {
    const path = `${OFFER_PATH}${fileName}`;
    this.#outcomes.set(path, Promise.resolve({ state: 'completed', savedAs: null, rows }));
    return Promise.resolve({ fileName, path });
  }

  readonly calls = {
    exportFromWindow: (fileName) => {
      const path = `${OFFER_PATH}${this.files.length}`;
      this.files.push({ fileName, path });
      this.#outcomes.set(path, new Promise((resolve) => this.#endings.set(path, resolve)));
      return Promise.resolve({ fileName, path });
    },
    supplyExport: ({ path, content: { text, rows } }) => {
      this.files.find((file) => file.path === path)!.text = text;
      this.#endings.get(path)!({ state: 'completed', savedAs: null, rows });
      return Promise.resolve();
    },
    followExport: (path) => this.#outcomes.get(path)!,
    cancelExport: (path) => {
      this.#endings.get(path)?.({ state: 'cancelled' });
      return Promise.resolve();
    },
  } satisfies Partial<LabApi>;
}
