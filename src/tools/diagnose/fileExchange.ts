import { randomUUID } from 'node:crypto';
import { LabError } from '../../shared/basics/errors';
import {
  CHUNK_BYTES,
  type Chunk,
  type ChunkRequest,
  type DiagnosisRequest,
  type ReadingStep,
} from '../../shared/contract/diagnosing';
import type { LogSource } from './logs/bundles';

export type ReadFiles<Result> = (
  files: readonly LogSource[],
  options: Omit<DiagnosisRequest, 'files'> & { readonly signal: AbortSignal },
) => Promise<Result>;

/** Calls into the worker thread (worker.ts) that stream files from an app window to a reader. */
export interface ExchangeCalls<Result> {
  /** Starts the reader, and resolves to its first chunk request or its result. Rejects if the reader throws. */
  startReading(request: DiagnosisRequest): Promise<ReadingStep<Result>>;
  /**
   * Delivers a requested chunk, and resolves to the next chunk request or the result. Rejects if the reader throws.
   *
   * @throws LabError `bad-argument` if the chunk is not the one requested
   */
  supplyChunk(chunk: Chunk): Promise<ReadingStep<Result>>;
}

interface Waiting {
  readonly request: ChunkRequest;
  readonly resolve: (bytes: Uint8Array) => void;
}

/** Runs a reader of streams once, on files that the caller supplies chunk by chunk, as the reader needs them. */
export class FileExchange<Result> {
  readonly #stop = new AbortController();
  readonly #waiting: Waiting[] = [];
  #outcome: { readonly result: Result } | { readonly error: unknown } | null = null;
  #onChange = (): void => undefined;

  readonly calls: ExchangeCalls<Result> = {
    startReading: ({ files, ...given }) => {
      const streams = files.map((name, file) => ({ name, chunks: this.#chunksOf(file) }));
      this.read(streams, { ...given, signal: this.#stop.signal }).then(
        (result) => {
          this.#end({ result });
        },
        (error: unknown) => {
          this.#end({ error });
        },
      );
      return this.#nextStep();
    },
    supplyChunk: async ({ id, base64 }) => {
      if (this.#waiting[0]?.request.id !== id)
        throw new LabError('bad-argument', 'The lab is not waiting for this part of the file.');
      this.#waiting.shift()?.resolve(Buffer.from(base64, 'base64'));
      return this.#nextStep();
    },
  };

  constructor(private readonly read: ReadFiles<Result>) {}

  /** Aborts reading. A pending call rejects with LabError `busy`. */
  close(): void {
    this.#end({ error: new LabError('busy', 'Reading was cancelled.') });
    this.#stop.abort();
  }

  #end(outcome: { readonly result: Result } | { readonly error: unknown }): void {
    this.#outcome ??= outcome;
    this.#onChange();
  }

  async #nextStep(): Promise<ReadingStep<Result>> {
    for (;;) {
      if (this.#outcome !== null && 'error' in this.#outcome) throw this.#outcome.error;
      if (this.#outcome !== null) return { type: 'done', result: this.#outcome.result };
      if (this.#waiting[0] !== undefined) return this.#waiting[0].request;
      await new Promise<void>((resolve) => (this.#onChange = resolve));
    }
  }

  /** Yields a file's chunks, requesting one ahead so that the next is transferred while the current one is parsed. */
  async *#chunksOf(file: number): AsyncGenerator<Uint8Array> {
    let next: Promise<Uint8Array> | null = this.#ask(file, 0);
    for (let offset = CHUNK_BYTES; next !== null; offset += CHUNK_BYTES) {
      const bytes: Uint8Array = await next;
      next = bytes.length === CHUNK_BYTES ? this.#ask(file, offset) : null;
      // Yield to the event loop so that the request is sent before parsing blocks the thread.
      await new Promise(setImmediate);
      if (bytes.length > 0) yield bytes;
    }
  }

  #ask(file: number, offset: number): Promise<Uint8Array> {
    return new Promise((resolve) => {
      this.#waiting.push({ request: { type: 'read', id: randomUUID(), file, offset }, resolve });
      this.#onChange();
    });
  }
}
