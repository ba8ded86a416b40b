import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import type { Entry, ZipFile } from 'yauzl';
import { messageOf } from '../../../shared/basics/errors';
import { checkSize } from '../../../shared/basics/limits';
import { inflated } from './inflated';
import { archiveGap, unreadable, wrongChecksum, type ArchiveEntry, type Chunks } from './unreadableFile';

/**
 * Disables yauzl's name and size checks, which would reject a whole archive for one bad entry. This is safe because
 * nothing is written to disk and the CRC check detects a wrong size.
 */
const OPTIONS = { decodeStrings: false, validateEntrySizes: false };
const METHODS: Readonly<Record<number, string>> = {
  9: 'Deflate64',
  12: 'bzip2',
  14: 'LZMA',
  93: 'zstd',
  95: 'xz',
};
const ENCRYPTED = 'it is encrypted, so unpack it with its password first';
/** The file type of a symbolic link, in the top four bits of the Unix mode. */
const SYMBOLIC_LINK = 0o12;

/** Yields a zip archive's files. Without `path`, it is read into memory, because its index is at its end. */
export async function* zipEntries(
  name: string,
  chunks: Chunks,
  path?: string,
): AsyncGenerator<ArchiveEntry, void> {
  const { default: yauzl } = await import('yauzl');
  const source = path ?? (await buffer(limited(name, chunks)));
  let last: string | null = null;
  try {
    const archive = await (typeof source === 'string'
      ? yauzl.openPromise(source, OPTIONS)
      : yauzl.fromBufferPromise(source, OPTIONS));
    for await (const entry of archive.eachEntry()) {
      last = yauzl.getFileNameLowLevel(
        entry.generalPurposeBitFlag,
        entry.fileNameRaw,
        entry.extraFields,
        false,
      );
      if (last.endsWith('/')) continue;
      const method = METHODS[entry.compressionMethod] ?? 'an unsupported method';
      if (entry.isEncrypted()) yield unreadable(last, ENCRYPTED);
      else if (!entry.canDecodeFileData())
        yield unreadable(last, `it is compressed with ${method}, so unpack it first`);
      else if (entry.externalFileAttributes >>> 28 === SYMBOLIC_LINK)
        yield unreadable(last, 'it is a link, so pass the file that it points to', 'special');
      else yield { name: last, chunks: verified(archive, entry) };
    }
  } catch (error) {
    const why = messageOf(error).includes('encryption')
      ? ENCRYPTED
      : 'it is cut short or damaged, so copy it again or repair it with zip -FF';
    yield last === null ? unreadable('', why) : archiveGap(`was not read beyond ${last}: ${why}`);
  }
}

async function* verified(archive: ZipFile, entry: Entry): Chunks {
  let checksum: number | null = 0;
  try {
    const stored: Chunks = await archive.openReadStreamPromise(entry, { decodeFileData: false });
    for await (const chunk of entry.compressionMethod === 0 ? stored : inflated(stored)) {
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
  } catch {
    checksum = null;
  }
  if (checksum !== entry.crc32) throw wrongChecksum();
}

async function* limited(name: string, chunks: Chunks): Chunks {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    checkSize(name, bytes, 'zipInMemory');
    yield chunk;
  }
}
