import {
  archiveGap,
  DAMAGED_END,
  Input,
  unreadable,
  UnreadableFile,
  type ArchiveEntry,
  type Chunks,
} from './unreadableFile';

// Tar is parsed by hand because the tar-stream package misreads GNU sparse files with more than four regions.

const BLOCK = 512;
const ZEROS = Buffer.alloc(BLOCK);
const MAX_EXTENDED_HEADER = 1 << 22;
const PAX_RECORD = /^\d+ (path|linkpath|size|GNU\.sparse\.(?:name|major))=(.*)$/gm;

/**
 * Recognises a tar archive by its first header: by the checksum, because V7 headers and GNU volume labels have no magic,
 * or by the magic if the header is damaged. Every header has a NUL, which rules out text that matches by chance.
 */
export function startsAsTar(head: Buffer): boolean {
  const header = head.subarray(0, BLOCK);
  return header.toString('latin1', 257, 262) === 'ustar' || (header.includes(0) && hasValidChecksum(header));
}

/**
 * Yields the entries of a V7, ustar, GNU or PAX archive. Sparse files are yielded without their holes. The input is read
 * to its end, so that an enclosing checksum (such as gzip's) is verified.
 *
 * @throws UnreadableFile `corrupt` if that checksum is wrong
 */
export async function* tarEntries(chunks: Chunks): AsyncGenerator<ArchiveEntry, void> {
  const input = new Input(chunks);
  let extended: Record<string, string | undefined> = {};
  let place = 'at its start';
  let previous: 'entry' | 'zeros' | 'garbage' = 'entry';
  try {
    for (;;) {
      const header = await input.read(BLOCK);
      const type = header.toString('latin1', 156, 157);
      const isExtension = 'xgLK'.includes(type);
      const size = isExtension ? sizeIn(header) : Number(extended['size'] ?? sizeIn(header));
      if (header.equals(ZEROS)) previous = 'zeros';
      else if (!hasValidChecksum(header) || !(size >= 0) || (isExtension && size > MAX_EXTENDED_HEADER)) {
        if (previous !== 'garbage') yield archiveGap(`is damaged ${place}, so files may be missing`);
        [previous, extended] = ['garbage', {}];
      } else if (isExtension) {
        previous = 'entry';
        const data = await input.read(padded(size));
        if (type === 'L' || type === 'K')
          extended[type === 'L' ? 'path' : 'linkpath'] = textIn(data, 0, size);
        else if (type === 'x')
          for (const [, key = '', value] of data.toString().matchAll(PAX_RECORD)) extended[key] = value;
      } else {
        previous = 'entry';
        const name = extended['GNU.sparse.name'] ?? extended['path'] ?? nameIn(header);
        place = `at ${name}`;
        // The map of a GNU sparse file continues in blocks that its size does not count.
        let hasMore = type === 'S' && header[482] !== 0;
        while (hasMore) hasMore = (await input.read(BLOCK))[504] !== 0;
        const [end, next] = [input.position + size, input.position + padded(size)];
        if (extended['GNU.sparse.major'] === '1') await skipPaxSparseMap(input, end);
        if (type === '1' || type === '2')
          yield unreadable(
            name,
            `it is a link to ${extended['linkpath'] ?? textIn(header, 157, 100)}`,
            'special',
          );
        else if ('\x0007S'.includes(type) && !name.endsWith('/')) yield { name, chunks: input.upTo(end) };
        else if (!'5DV'.includes(type) && !name.endsWith('/'))
          yield unreadable(name, 'it is not a regular file', 'special');
        for await (const _ of input.upTo(next));
        [place, extended] = [`after ${name}`, {}];
      }
    }
  } catch (error) {
    if (!(error instanceof UnreadableFile) || error.kind === 'corrupt') throw error;
    if (previous === 'entry')
      yield archiveGap(`is damaged: it is cut short ${place}, so any later files are missing`);
    else if (error.message === DAMAGED_END) yield archiveGap(`was only partly read: ${DAMAGED_END}`);
    else if (error !== input.end)
      yield archiveGap('is cut short after its last file, so its checksum could not be verified');
  }
}

/** Skips a PAX sparse map: the number of regions, then each region's offset and size, one number per line. */
async function skipPaxSparseMap(input: Input, end: number): Promise<void> {
  let linesLeft: number | undefined;
  while ((linesLeft ?? 1) > 0 && input.position < end) {
    const lines = (await input.read(BLOCK)).toString('latin1').split('\n');
    linesLeft = (linesLeft ?? 1 + 2 * Number(lines[0])) - (lines.length - 1);
  }
}

function padded(size: number): number {
  return Math.ceil(size / BLOCK) * BLOCK;
}

function textIn(block: Buffer, start: number, length: number): string {
  return block.toString('utf8', start, start + length).replace(/\0.*/s, '');
}

function nameIn(header: Buffer): string {
  const prefix = textIn(header, 257, 6) === 'ustar' ? textIn(header, 345, 155) : '';
  return `${prefix === '' ? '' : `${prefix}/`}${textIn(header, 0, 100)}`;
}

/** Reads the entry size from a tar header. Sizes are octal, but GNU tar writes those of 8 GiB or more in binary. */
function sizeIn(header: Buffer): number {
  return header[124] === 0x80
    ? header.readUIntBE(130, 6)
    : Number.parseInt(`0${textIn(header, 124, 12).trim()}`, 8);
}

/** Verifies a tar header's checksum, in which the checksum field itself counts as spaces. */
function hasValidChecksum(header: Buffer): boolean {
  const sum = header.reduce((total, byte, at) => total + (at >= 148 && at < 156 ? 0x20 : byte), 0);
  return sum === Number.parseInt(textIn(header, 148, 8), 8);
}
