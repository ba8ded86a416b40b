export type Pieces = AsyncIterable<string | Uint8Array>;

/**
 * A file to export. Its name is known at once, so that a save dialog can open while the content is being prepared. The
 * content is that of the moment of the request, however late `open` is called.
 */
export interface OutgoingFile {
  readonly fileName: string;
  readonly mimeType: string;
  /** Number of data rows, excluding the header. Null if the file is not a table, or if `open` will fail. */
  readonly rows: Promise<number | null>;
  /** Sentences to show when the file is saved, such as what it leaves out. */
  readonly warnings?: Promise<readonly string[]>;
  /** Streams the file's content in chunks. Strings are to be encoded as UTF-8. */
  open(): Pieces;
}

export interface Prepared {
  readonly rows: number | null;
  open(): Pieces | readonly (string | Uint8Array)[];
}

export const MIME_TYPES = {
  csv: 'text/csv;charset=utf-8',
  json: 'application/json',
  html: 'text/html;charset=utf-8',
} as const;

/** A failure of `prepared` is thrown when the file is read. */
export function outgoingFile(fileName: string, mimeType: string, prepared: Promise<Prepared>): OutgoingFile {
  return {
    fileName,
    mimeType,
    rows: prepared.then(
      ({ rows }) => rows,
      () => null,
    ),
    async *open() {
      yield* (await prepared).open();
    },
  };
}

export function textFile(fileName: string, mimeType: string, text: string | Promise<string>): OutgoingFile {
  const prepared = Promise.resolve(text).then((whole) => ({ rows: null, open: () => [whole] }));
  return outgoingFile(fileName, mimeType, prepared);
}
