import { once } from 'node:events';
import type { OutgoingFile, Pieces } from '../../lab/runs/outgoingFile';
import { lineEnds } from '../../lab/runs/storedRows';
import { messageOf } from '../../shared/basics/errors';
import type { ExportOutcome, ExportStatus } from '../../shared/results/export';

/** Time that a cancelled write has to remove its partial file, ms. A drive that hangs must not keep the app open. */
const CLEANUP_MS = 2000;

/** Writes a file's content. Resolves to the file's path, or to null if only a browser knows the path. */
export type Destination = (content: Pieces, cancelled: AbortSignal) => Promise<string | null>;

type Stage = 'offered' | 'choosing' | 'writing' | 'ended';

/** One export, from the offer to its outcome. */
export class FileTransfer {
  readonly ended: Promise<ExportOutcome>;
  readonly #cancelling = new AbortController();
  #stage: Stage = 'offered';
  readonly #outcome = Promise.withResolvers<ExportOutcome>();
  #rows: number | null = null;
  #lines = 0;
  /** Kept because a destination reports every error as its own failure to write. */
  #readError: unknown = null;

  /** @param sources ids of the runs and sweeps from which the file is read */
  constructor(
    readonly file: OutgoingFile,
    readonly sources: readonly string[],
  ) {
    this.ended = this.#outcome.promise;
  }

  get stage(): Stage {
    return this.#stage;
  }

  get progress(): ExportStatus {
    if (this.#stage === 'choosing') return { state: 'choosing' };
    return { state: 'saving', share: this.#rows ? Math.min(1, this.#lines / (this.#rows + 1)) : null };
  }

  /** Writes the file. Every failure becomes the outcome. @param choose resolves to null if the user cancels */
  async saveTo(choose: () => Promise<Destination | null>): Promise<ExportOutcome> {
    const { signal } = this.#cancelling;
    try {
      this.#stage = 'choosing';
      const destination = await choose();
      if (destination === null || signal.aborted) this.#end({ state: 'cancelled' });
      else {
        this.#stage = 'writing';
        const savedAs = await destination(this.#content(), signal);
        const warnings = (await this.file.warnings) ?? [];
        this.#end({
          state: 'completed',
          savedAs,
          rows: this.#rows,
          ...(warnings.length > 0 && { warnings }),
        });
      }
    } catch (error) {
      const problem = messageOf(this.#readError ?? error);
      this.#end(signal.aborted ? { state: 'cancelled' } : { state: 'failed', problem });
    }
    return this.ended;
  }

  cancel(): void {
    this.#cancelling.abort();
    const end = (): void => {
      this.#end({ state: 'cancelled' });
    };
    if (this.#stage === 'writing') setTimeout(end, CLEANUP_MS).unref();
    else end();
  }

  async *#content(): Pieces {
    const { signal } = this.#cancelling;
    try {
      signal.throwIfAborted();
      this.#rows = await Promise.race([this.file.rows, once(signal, 'abort').then(() => null)]);
      signal.throwIfAborted();
      for await (const piece of this.file.open()) {
        yield piece;
        signal.throwIfAborted();
        if (this.#rows !== null) this.#lines += lineEnds(piece).length;
      }
    } catch (error) {
      this.#readError = error;
      throw error;
    }
  }

  #end(outcome: ExportOutcome): void {
    this.#stage = 'ended';
    this.#outcome.resolve(outcome);
  }
}
