import { Readable } from 'node:stream';

/** A file to export. Large content is streamed by `open` rather than held in memory. */
export interface OutgoingFile {
  readonly fileName: string;
  readonly mimeType: string;
  /** Number of data rows, excluding the header. Null if the file is not a table. */
  readonly rows: number | null;
  /** Streams the file's content in chunks. Strings are to be encoded as UTF-8. */
  open(): AsyncIterable<string | Uint8Array>;
}

export function textFile(fileName: string, mimeType: string, text: string): OutgoingFile {
  return { fileName, mimeType, rows: null, open: () => Readable.from([text]) };
}
