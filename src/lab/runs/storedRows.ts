import { createReadStream } from 'node:fs';
import { storedSize, unreadable } from '../basics/inputFile';
import { fewAtOnce } from './fewAtOnce';
import type { Pieces, Prepared } from './outgoingFile';

const LINE_FEED = 0x0a;
const COUNTED_BYTES = 1 << 20;

interface RowSource {
  /** Path of a stored CSV file, to which a running job may still append. */
  readonly path: string;
  /** Streams that file's rows in the form of the export, without a header. */
  readonly read: () => Pieces;
  /** Number of the file's rows that `read` leaves out. */
  readonly omitted?: number;
}

/** Prepares one CSV of the rows that the sources have now. A partly written last row and later rows are left out. */
export async function storedRows(header: string, sources: readonly RowSource[]): Promise<Prepared> {
  const sized = await Promise.all(
    sources.map(async (source) => ({ ...source, bytes: await sizeOf(source.path) })),
  );
  const counted = await fewAtOnce(sized, async ({ path, bytes, read, omitted = 0 }) => ({
    read,
    rows: (await countRows(path, bytes)) - omitted,
  }));
  return {
    rows: counted.reduce((sum, { rows }) => sum + rows, 0),
    async *open() {
      yield header;
      for (const { read, rows } of counted) if (rows > 0) yield* firstLines(read(), rows);
    },
  };
}

/** @throws LabError `bad-file` that names the path, so that the user can tell which of several runs is damaged */
function sizeOf(path: string): Promise<number> {
  return storedSize(path).catch((error: unknown) => {
    throw unreadable(path, error);
  });
}

async function countRows(path: string, bytes: number): Promise<number> {
  if (bytes === 0) return 0;
  const pieces: Pieces = createReadStream(path, { end: bytes - 1, highWaterMark: COUNTED_BYTES });
  let lines = 0;
  for await (const piece of pieces) lines += lineEnds(piece).length;
  return Math.max(0, lines - 1);
}

async function* firstLines(pieces: Pieces, count: number): Pieces {
  let left = count;
  for await (const piece of pieces) {
    const ends = lineEnds(piece);
    if (ends.length >= left) {
      yield piece.slice(0, ends[left - 1]);
      return;
    }
    left -= ends.length;
    yield piece;
  }
}

/** Returns the offset after each line feed. */
export function lineEnds(piece: string | Uint8Array): number[] {
  const endAfter = (from: number): number =>
    1 + (typeof piece === 'string' ? piece.indexOf('\n', from) : piece.indexOf(LINE_FEED, from));
  const ends: number[] = [];
  for (let end = endAfter(0); end > 0; end = endAfter(end)) ends.push(end);
  return ends;
}
