import { LabError } from '../../../shared/basics/errors';
import { plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { gunzipped } from './inflated';
import { startsAsTar, tarEntries } from './tarEntries';
import { unreadable, UnreadableFile, type Chunks } from './unreadableFile';
import { zipEntries } from './zipEntries';

export interface LogSource {
  readonly name: string;
  /** The file's bytes: a log or a tar or zip archive, optionally compressed with gzip. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Path of the file, if it is a regular file. Without it, a zip archive is read into memory to reach its index. */
  readonly path?: string | undefined;
}

/** A file after decompression and extraction from any archive. */
export interface PlainFile {
  readonly name: string;
  /** The first bytes of the file: at least `HEAD_BYTES`, unless the file is shorter or unreadable. */
  readonly head: Buffer;
  /** The whole content, including the first bytes. Iteration throws `UnreadableFile` on reaching unreadable data. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

const HEAD_BYTES = 2048;
/** Maximum nesting of archives and compression: enough for a compressed log in a compressed archive in an archive. */
const MOST_LAYERS = 6;
/** Unsupported compression formats, each with its magic bytes in hexadecimal. */
const OTHER_COMPRESSIONS = Object.entries({
  xz: 'fd377a585a00',
  bzip2: '425a68',
  zstd: '28b52ffd',
  lz4: '04224d18',
  '7z': '377abcaf271c',
  rar: '526172211a07',
});
const RESOURCE_FORK = /(?:^|\/)(?:__MACOSX\/|\._)/;

/** Yields the unpacked files in a source. Each file must be consumed or abandoned before the next is requested. */
export async function* plainFiles(
  { name, chunks, path }: LogSource,
  layers = 0,
): AsyncGenerator<PlainFile, void> {
  const { head, whole } = await peek(chunks);
  const magic = head.toString('hex', 0, 6);
  const isTar = startsAsTar(head);
  const isZip = /^504b(?:0304|0506)/.test(magic);
  const other = OTHER_COMPRESSIONS.find(([, start]) => magic.startsWith(start))?.[0];
  const refused = (why: string): PlainFile => ({ ...unreadable(name, why), head: Buffer.alloc(0) });
  try {
    if (other !== undefined) yield refused(`it is compressed with ${other}, so unpack it first`);
    else if (layers > MOST_LAYERS) yield refused('its archives are nested too deeply, so unpack it first');
    else if (magic.startsWith('1f8b')) {
      let textBytes = 0;
      yield* plainFiles({ name, chunks: gunzipped(whole, (bytes) => (textBytes = bytes)) }, layers + 1);
      const note = `was skipped: it has ${plural(textBytes, 'byte')} of text after the gzip data`;
      if (textBytes > 0)
        yield { ...unreadable(`The end of ${name}`, note, 'archive'), head: Buffer.alloc(0) };
    } else if (!isTar && !isZip) yield { name, head, chunks: whole };
    else {
      for await (const entry of isTar ? tarEntries(whole) : zipEntries(name, whole, path)) {
        const inner = entry.name === '' ? name : `${name}/${entry.name.replace(/^(?:\.{0,2}\/)+/, '')}`;
        if (!RESOURCE_FORK.test(entry.name)) yield* plainFiles({ ...entry, name: inner }, layers + 1);
      }
    }
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    // A compressed tar's only checksum is at the end, after its files have been used, so fail instead of skipping it.
    if (isTar) {
      throw new LabError(
        'bad-file',
        `${plainLine(name)} is damaged and fails its checksum, so none of its files can be trusted. Copy or create it again, or leave it out.`,
      );
    }
    yield refused(error.message);
  } finally {
    await whole.return();
  }
}

/**
 * Returns a stream's first bytes and the whole stream. An `UnreadableFile` error is deferred until `whole` reaches it.
 */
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
      // Yield an empty chunk to start the generator: one that has not started skips its `finally` when it is closed.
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
