import { pipeline, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createGunzip } from 'node:zlib';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { checkSize } from '../../../shared/basics/limits';

export interface LogSource {
  readonly name: string;
  /** A log, a tar or zip archive, or one of these compressed with gzip. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Of a regular file. A zip archive without a path is read into memory, because its index is at its end. */
  readonly path?: string | undefined;
}

/** A file without its packaging. */
export interface PlainFile {
  readonly name: string;
  /** At least `HEAD_BYTES`, unless the file is shorter. */
  readonly head: Buffer;
  /** Includes the head. Throws `UnreadableFile` where the rest cannot be read. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** The message completes "NAME was only partly read:" or "NAME was not read:". */
export class UnreadableFile extends Error {}

type Chunks = AsyncIterable<Uint8Array>;

const HEAD_BYTES = 2048;
/** Enough for a compressed log in a compressed archive in an archive. */
const MOST_LAYERS = 6;
const TAR_MAGIC_AT = 257;
/** By the first bytes, in hexadecimal. */
const OTHER_COMPRESSIONS = Object.entries({
  xz: 'fd377a585a00',
  bzip2: '425a68',
  zstd: '28b52ffd',
  lz4: '04224d18',
  '7z': '377abcaf271c',
  rar: '526172211a07',
});
/** What macOS adds to an archive. */
const RESOURCE_FORK = /(?:^|\/)(?:__MACOSX\/|\._)/;

/** The files in a source. Each must be read, or left, before the next is requested. */
export async function* plainFiles(
  { name, chunks, path }: LogSource,
  layers = 0,
): AsyncGenerator<PlainFile, void> {
  const { head, whole } = await peek(chunks);
  const magic = head.toString('hex', 0, 6);
  const isTar = head.toString('latin1', TAR_MAGIC_AT, TAR_MAGIC_AT + 5) === 'ustar';
  const isZip = /^504b(?:0304|0506)/.test(magic);
  const other = OTHER_COMPRESSIONS.find(([, start]) => magic.startsWith(start))?.[0];
  try {
    if (other !== undefined) yield unreadable(name, `it is compressed with ${other}, so unpack it first`);
    else if (layers > MOST_LAYERS)
      yield unreadable(name, 'its archives are nested too deeply, so unpack it first');
    else if (magic.startsWith('1f8b')) yield* plainFiles({ name, chunks: gunzipped(whole) }, layers + 1);
    else if (!isTar && !isZip) yield { name, head, chunks: whole };
    else {
      for await (const entry of isTar ? tarEntries(whole) : zipEntries(name, whole, path)) {
        if (!RESOURCE_FORK.test(entry.name))
          yield* plainFiles({ name: `${name}/${entry.name}`, chunks: guarded(entry.chunks) }, layers + 1);
      }
    }
  } catch (error) {
    if (error instanceof LabError || (error instanceof Error && error.name === 'AbortError')) throw error;
    yield unreadable(name, `the archive is damaged or encrypted (${messageOf(error)})`);
  } finally {
    await whole.return();
  }
}

function unreadable(name: string, why: string): PlainFile {
  const chunks = { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(new UnreadableFile(why)) }) };
  return { name, head: Buffer.alloc(0), chunks };
}

/** An error within the head is thrown when `whole` reaches it. */
async function peek(chunks: Chunks): Promise<{ head: Buffer; whole: AsyncGenerator<Uint8Array, void> }> {
  const iterator = chunks[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  let damage: UnreadableFile | null = null;
  try {
    while (head.length < HEAD_BYTES) {
      const next = await iterator.next();
      if (next.done === true) break;
      head = Buffer.concat([head, next.value]);
    }
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    damage = error;
  }
  async function* all(): AsyncGenerator<Uint8Array, void> {
    try {
      // A generator that has not started skips its `finally` when it is closed.
      yield Buffer.alloc(0);
      yield head;
      if (damage !== null) throw damage;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  const whole = all();
  await whole.next();
  return { head, whole };
}

/** Turns the errors of a decompressor into `UnreadableFile`. */
async function* guarded(chunks: Chunks): AsyncGenerator<Uint8Array, void> {
  try {
    yield* chunks;
  } catch (error) {
    const isOwn = error instanceof LabError || error instanceof UnreadableFile;
    if (isOwn || (error instanceof Error && error.name === 'AbortError')) throw error;
    throw new UnreadableFile(`its compressed data is damaged (${messageOf(error)})`);
  }
}

function gunzipped(chunks: Chunks): Chunks {
  // Errors reach the reader through the last stream.
  return guarded(pipeline(Readable.from(chunks), createGunzip({ chunkSize: 1 << 16 }), () => undefined));
}

async function* tarEntries(chunks: Chunks): AsyncGenerator<LogSource, void> {
  const archive = (await import('tar-stream')).extract();
  Readable.from(chunks)
    .on('error', (error) => {
      archive.destroy(error);
    })
    .pipe(archive);
  for await (const entry of archive) {
    const pieces = (entry as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]();
    // Closing an entry early would close the archive, so its rest is skipped instead.
    const kept = { [Symbol.asyncIterator]: () => ({ next: () => pieces.next() }) };
    if (entry.header.type === 'file') yield { name: entry.header.name.replace(/^\.\//, ''), chunks: kept };
    while ((await pieces.next()).done !== true);
  }
}

async function* zipEntries(
  name: string,
  chunks: Chunks,
  path: string | undefined,
): AsyncGenerator<LogSource, void> {
  const { default: yauzl } = await import('yauzl');
  const archive = await (path === undefined
    ? yauzl.fromBufferPromise(await buffer(limited(name, chunks)))
    : yauzl.openPromise(path));
  for await (const entry of archive.eachEntry()) {
    if (!entry.fileName.endsWith('/'))
      yield { name: entry.fileName, chunks: await archive.openReadStreamPromise(entry) };
  }
}

async function* limited(name: string, chunks: Chunks): AsyncGenerator<Uint8Array, void> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    checkSize(name, bytes, 'zipInMemory');
    yield chunk;
  }
}
