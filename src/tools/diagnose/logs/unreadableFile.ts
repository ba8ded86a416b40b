export type Chunks = AsyncIterable<Uint8Array>;

/** A file in an archive. An empty name refers to the archive itself. */
export interface ArchiveEntry {
  readonly name: string;
  readonly chunks: Chunks;
}

/**
 * - `partial`: the bytes before the error, if any, can be used.
 * - `corrupt`: the bytes before the error may be wrong.
 * - `special`: the entry is a link or a device, so no content is lost.
 * - `archive`: the error is about a gap in an archive whose files are reported separately.
 */
export type DamageKind = 'partial' | 'corrupt' | 'special' | 'archive';

/**
 * Error for a file that cannot be read in full. The message completes "NAME was not read:", or "NAME" for kind
 * `archive`.
 */
export class UnreadableFile extends Error {
  readonly kind: DamageKind;

  constructor(message: string, kind: DamageKind = 'partial') {
    super(message);
    this.kind = kind;
  }
}

export const wrongChecksum = () => new UnreadableFile('it is damaged and fails its checksum', 'corrupt');
export const DAMAGED_END = 'its intact gzip data is followed by damaged or unknown data';

export function unreadable(name: string, why: string, kind?: DamageKind): ArchiveEntry {
  const next = () => Promise.reject(new UnreadableFile(why, kind));
  return { name, chunks: { [Symbol.asyncIterator]: () => ({ next }) } };
}

export const archiveGap = (why: string): ArchiveEntry => unreadable('', why, 'archive');

/** Sequential byte reader that tracks its position in a stream. After a failure, every read throws the same error. */
export class Input {
  /** Thrown by a read past the last byte. */
  readonly end = new UnreadableFile('it is cut short');
  position = 0;
  readonly #chunks: AsyncIterator<Uint8Array, unknown>;
  #rest: Uint8Array = Buffer.alloc(0);
  #last: Promise<IteratorResult<Uint8Array, unknown>> | undefined;

  constructor(chunks: Chunks) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async *upTo(position: number): Chunks {
    while (this.position < position) {
      if (this.#rest.length === 0) {
        await this.#last;
        const next = await (this.#last = this.#chunks.next());
        if (next.done === true) throw this.end;
        this.#rest = next.value;
      }
      const piece = this.#rest.subarray(0, position - this.position);
      this.#rest = this.#rest.subarray(piece.length);
      this.position += piece.length;
      yield piece;
    }
  }

  async read(length: number): Promise<Buffer> {
    return Buffer.concat(await Array.fromAsync(this.upTo(this.position + length)));
  }

  /** Yields the remaining bytes. Unlike the other reads, it does not throw at the end. */
  async *remaining(): Chunks {
    try {
      yield* this.upTo(Infinity);
    } catch (error) {
      if (error !== this.end) throw error;
    }
  }

  /** Puts back bytes that were just read. */
  unread(bytes: Uint8Array): void {
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([bytes, this.#rest]);
    this.position -= bytes.length;
  }
}
