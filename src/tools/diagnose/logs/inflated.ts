import { pipeline } from 'node:stream';
import { createGunzip, createInflateRaw } from 'node:zlib';
import { UnreadableFile, WRONG_CHECKSUM, type Chunks } from './unreadableFile';

/** zlib options that avoid queued writes: zlib discards the output of a truncated last chunk queued with the end. */
const OPTIONS = { chunkSize: 1 << 16, writableHighWaterMark: 1 };

/**
 * Decompresses a stream. A truncated stream yields all of its decodable output before the error.
 *
 * @throws UnreadableFile if the stream is truncated or corrupt
 */
export async function* inflated(chunks: Chunks, format: 'gzip' | 'deflate'): Chunks {
  const inflater = (format === 'gzip' ? createGunzip : createInflateRaw)(OPTIONS);
  try {
    yield* pipeline(chunks, inflater, () => undefined) as Chunks;
  } catch (error) {
    // A failed stream stops iterating but keeps its buffered output, so drain that first.
    const rest = inflater.read() as Buffer | null;
    if (rest !== null) yield rest;
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (code === 'Z_BUF_ERROR')
      throw new UnreadableFile('it is cut short, so its checksum could not be verified');
    throw code.startsWith('Z_') ? new UnreadableFile(WRONG_CHECKSUM, 'corrupt') : error;
  }
}
