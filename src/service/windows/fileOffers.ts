import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { outgoingFile, type OutgoingFile, type Prepared } from '../../lab/runs/outgoingFile';
import { LabError } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import { OFFER_PATH, type ExportStatus, type FileOffer } from '../../shared/results/export';
import { FileTransfer } from './fileTransfer';

/** Maximum number of exports that are kept while nobody saves them. Beyond it the oldest is dropped. */
const MOST_IDLE = 16;
const PROGRESS_MS = 250;
const EXPIRED: ExportStatus = { state: 'failed', problem: 'The export has expired: export it again.' };

type ExportCalls = Pick<LabApi, 'exportFromWindow' | 'supplyExport' | 'followExport' | 'cancelExport'>;

/** The exports of all windows, each under an unguessable URL path. */
export class FileOffers {
  readonly #transfers = new Map<string, FileTransfer>();

  /** @param sources ids of the runs and sweeps from which the file is read */
  offer(file: OutgoingFile, sources: readonly string[] = []): FileOffer {
    const path = `${OFFER_PATH}${randomUUID()}`;
    this.#transfers.set(path, new FileTransfer(file, sources));
    const idle = [...this.#transfers].filter(([, transfer]) => !isUnderWay(transfer));
    for (const [old] of idle.slice(0, -MOST_IDLE)) this.#transfers.delete(old);
    return { fileName: file.fileName, path };
  }

  /** Returns the export at a URL path, unless its saving has already begun. */
  offeredAt(path: string): FileTransfer | undefined {
    const transfer = this.#transfers.get(path);
    return transfer?.stage === 'offered' ? transfer : undefined;
  }

  /** The exports that have a destination and are not complete yet. */
  get writing(): FileTransfer[] {
    return [...this.#transfers.values()].filter(({ stage }) => stage === 'writing');
  }

  /** Waits until no file is being written. Resolves to false if one has failed meanwhile. */
  async finish(): Promise<boolean> {
    let hasFailed = false;
    while (this.writing.length > 0) {
      const outcomes = await Promise.all(this.writing.map(({ ended }) => ended));
      hasFailed ||= outcomes.some(({ state }) => state === 'failed');
    }
    return !hasFailed;
  }

  /** @throws LabError `busy` if an export still reads the run or sweep with this id */
  requireUnused(id: string): void {
    const user = [...this.#transfers.values()].find((one) => isUnderWay(one) && one.sources.includes(id));
    if (user === undefined) return;
    throw new LabError(
      'busy',
      `Nothing was deleted, because ${user.file.fileName} is being saved from these trials. Try again afterwards.`,
    );
  }

  /** Returns one window's calls. Closing fails the exports whose content that window has not supplied. */
  connect(): { readonly calls: ExportCalls; readonly close: () => void } {
    const awaited = new Map<string, (content: Prepared | Promise<never>) => void>();
    const calls: ExportCalls = {
      exportFromWindow: (fileName) => {
        const { promise: content, resolve: supply } = Promise.withResolvers<Prepared>();
        const offer = this.offer(outgoingFile(fileName, 'application/octet-stream', content));
        awaited.set(offer.path, supply);
        return Promise.resolve(offer);
      },
      supplyExport: ({ path, content: { text, encoding, rows } }) => {
        awaited.get(path)?.({ rows, open: () => [Buffer.from(text, encoding)] });
        awaited.delete(path);
        return Promise.resolve();
      },
      followExport: async (path) => {
        const transfer = this.#transfers.get(path);
        if (transfer === undefined) return EXPIRED;
        return Promise.race([transfer.ended, sleep(PROGRESS_MS).then(() => transfer.progress)]);
      },
      cancelExport: (path) => {
        this.#transfers.get(path)?.cancel();
        return Promise.resolve();
      },
    };
    const close = (): void => {
      for (const supply of awaited.values())
        supply(Promise.reject(new Error('The window was closed before the content was ready.')));
      awaited.clear();
    };
    return { calls, close };
  }
}

const isUnderWay = ({ stage }: FileTransfer): boolean => stage === 'choosing' || stage === 'writing';
