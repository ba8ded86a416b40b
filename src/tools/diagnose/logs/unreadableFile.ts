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

export const WRONG_CHECKSUM = 'it is damaged and fails its checksum';

export function unreadable(name: string, why: string, kind?: DamageKind): ArchiveEntry {
  const next = () => Promise.reject(new UnreadableFile(why, kind));
  return { name, chunks: { [Symbol.asyncIterator]: () => ({ next }) } };
}
