import { pipeline } from 'node:stream';
import { crc32, createInflateRaw } from 'node:zlib';
import { DAMAGED_END, Input, UnreadableFile, wrongChecksum, type Chunks } from './unreadableFile';

// Gzip members are parsed by hand because zlib's Gunzip discards its last output if text follows the data, and ignores
// everything after a NUL there.

/** zlib options that avoid queued writes: zlib discards the output of a truncated last chunk queued with the end. */
const OPTIONS = { chunkSize: 1 << 16, writableHighWaterMark: 1 };
const CUT_SHORT = 'it is cut short, so its checksum could not be verified';
const FLAGS = { headerCrc: 2, extra: 4, name: 8, comment: 16, reserved: 0xe0 };
const DEFLATE = 8;
const MAX_HEADER = 1 << 17;
/** Control characters other than NUL, bell, white space and escape. Every gzip header has one: `DEFLATE`. */
const BINARY = /[^\0\x07\t-\r\x1b -\xff]/;

/**
 * Decompresses deflate data. A truncated stream yields all of its decodable output before the error.
 *
 * @param onUnused receives the bytes that were taken from `chunks` beyond the end of the data
 * @throws UnreadableFile if the stream is truncated or corrupt
 */
export async function* inflated(chunks: Chunks, onUnused?: (bytes: Uint8Array) => void): Chunks {
  const inflater = createInflateRaw(OPTIONS);
  let last: Uint8Array = Buffer.alloc(0);
  let taken = 0;
  async function* untilUnused(): Chunks {
    for await (last of chunks) {
      taken += last.length;
      yield last;
      if (inflater.bytesWritten < taken) return;
    }
  }
  try {
    yield* pipeline(untilUnused(), inflater, () => undefined) as Chunks;
    onUnused?.(last.subarray(last.length - (taken - inflater.bytesWritten)));
  } catch (error) {
    // A failed stream stops iterating but keeps its buffered output, so drain that first.
    const rest = inflater.read() as Buffer | null;
    if (rest !== null) yield rest;
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (code === 'Z_BUF_ERROR') throw new UnreadableFile(CUT_SHORT);
    throw code.startsWith('Z_') ? wrongChecksum() : error;
  }
}

/**
 * Decompresses all members of a gzip file. NUL padding after the last one is ignored.
 *
 * @param onText receives the size in bytes of any text after the last member
 * @throws UnreadableFile if a member is truncated or corrupt, or if binary data follows, which may be a damaged member
 */
export async function* gunzipped(chunks: Chunks, onText: (bytes: number) => void): Chunks {
  const input = new Input(chunks);
  // The latest output waits for the checksum, so that a small corrupt archive is skipped before any file of it is used.
  let held: Uint8Array = Buffer.alloc(0);
  try {
    do {
      await skipHeader(input);
      let [checksum, size] = [0, 0];
      for await (const chunk of inflated(input.remaining(), (bytes) => {
        input.unread(bytes);
      })) {
        [checksum, size] = [crc32(chunk, checksum), size + chunk.length];
        if (held.length > 0) yield held;
        held = chunk;
      }
      const trailer = await input.read(8);
      if (trailer.readUInt32LE(0) !== checksum || trailer.readUInt32LE(4) !== size % 2 ** 32)
        throw wrongChecksum();
    } while (await hasMember(input));
  } catch (error) {
    if (error instanceof UnreadableFile && error.kind !== 'corrupt') yield held;
    throw error === input.end ? new UnreadableFile(CUT_SHORT) : error;
  }
  yield held;
  let textBytes = 0;
  for await (const piece of input.remaining()) {
    const text = Buffer.from(piece).toString('latin1').replaceAll(/\0+/g, '');
    if (BINARY.test(text)) throw new UnreadableFile(DAMAGED_END);
    textBytes += text.length;
  }
  onText(textBytes);
}

/** Whether the next byte is the first of gzip's magic, which text does not contain. */
async function hasMember(input: Input): Promise<boolean> {
  for await (const piece of input.remaining()) {
    input.unread(piece);
    if (piece.length > 0) return piece[0] === 0x1f;
  }
  return false;
}

async function skipHeader(input: Input): Promise<void> {
  const limit = input.position + MAX_HEADER;
  let checksum = 0;
  const read = async (length: number): Promise<Buffer> => {
    if (input.position > limit) throw wrongChecksum();
    const bytes = await input.read(length);
    checksum = crc32(bytes, checksum);
    return bytes;
  };
  const [, magic, method, flags = 0] = await read(10);
  if (magic !== 0x8b || method !== DEFLATE || flags & FLAGS.reserved) throw wrongChecksum();
  if (flags & FLAGS.extra) await read((await read(2)).readUInt16LE());
  for (const field of [FLAGS.name, FLAGS.comment]) if (flags & field) while ((await read(1))[0] !== 0);
  if (flags & FLAGS.headerCrc && (await input.read(2)).readUInt16LE() !== checksum % 2 ** 16)
    throw wrongChecksum();
}
