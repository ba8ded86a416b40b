// @module-tag slow
import { readFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { crc32, gzipSync } from 'node:zlib';
import { pack, type Header } from 'tar-stream';
import { describe, expect, it } from 'vitest';
import { plainFiles } from '../../../src/tools/diagnose/logs/bundles';
import { fixturePath } from '../../testData';
import { findingsOf, inShort, readLogs } from './incidents';

const ELECTIONS = ['2:m1 startup', '3:m3 leader-stall'];
const archive = (name: string) => readFileSync(fixturePath(`diagnose/archives/${name}`));
const log = (name: string) => readFileSync(fixturePath(`diagnose/incidents/etcd/etcd-17/${name}.log`));
const LOGS = ['m1', 'm2', 'm3'].map((name) => [{ name: `${name}.log` }, log(name)] as const);
const FILLER = [{ name: 'filler.txt' }, Buffer.from('x\n'.repeat(200_000))] as const;

function tarOf(...entries: (readonly [Partial<Header> & { name: string }, Buffer?])[]) {
  const tar = pack();
  for (const [header, content] of entries) tar.entry({ ...header }, content ?? '');
  tar.finalize();
  return buffer(tar as AsyncIterable<Buffer>);
}

function replaced(bytes: Buffer, from: string, to: string): Buffer {
  expect(bytes.includes(from, 0, 'latin1')).toBe(true);
  return Buffer.from(bytes.toString('latin1').replace(from, to), 'latin1');
}

/** Uncompressed, so that the change reaches the reader before the checksum does. */
const changedGzip = (bytes: Buffer) => replaced(gzipSync(bytes, { level: 0 }), '"took":"3.', '"took":"9.');

/** Writes the checksum of the first 512 bytes where a tar header has it. */
function sign(header: Buffer, ending = '\0 '): void {
  const sum = header
    .fill(' ', 148, 156)
    .subarray(0, 512)
    .reduce((total, byte) => total + byte);
  header.write(`${sum.toString(8).padStart(6, '0')}${ending}`, 148);
}

async function read(name: string, bytes: Buffer) {
  const { findings, otherFiles } = await readLogs({ [name]: bytes });
  return {
    elections: inShort(findings),
    files: findings.files.map((file) => file.name),
    lines: findings.files.reduce((sum, file) => sum + file.lines, 0),
    notes: findings.notes.filter((note) => note.replace('The end of ', '').startsWith(name)),
    unread: otherFiles.flatMap((file) =>
      file.whyUnread === undefined ? [] : [`${file.name}: ${file.whyUnread}`],
    ),
  };
}

const WHOLE = { elections: ELECTIONS, lines: 232, notes: [], unread: [] };

describe('a tar archive', () => {
  it.each(['sparse', 'sparse-gnu', 'sparse-pax-0.0', 'sparse-pax-0.1', 'sparse-pax-1.0'])(
    'with a sparse log is read in full: %s',
    async (name) => {
      expect(await read('a', archive(`${name}.tgz`))).toEqual({
        ...WHOLE,
        files: ['a/m1.log', 'a/m2.log', 'a/m3.log'],
      });
    },
  );

  it('that starts with a volume label is read in full', async () => {
    const label = Buffer.alloc(512);
    label.write('nightly');
    label.write('V', 156);
    sign(label);
    const tar = Buffer.concat([label, await tarOf(...LOGS)]);
    expect(await read('a', tar)).toEqual({ ...WHOLE, files: ['a/m1.log', 'a/m2.log', 'a/m3.log'] });
  });

  it('in V7 format is read in full', async () => {
    const tar = await tarOf([{ name: 'logs/', type: 'directory' }], ...LOGS);
    for (let at = tar.indexOf('ustar'); at >= 0; at = tar.indexOf('ustar'))
      sign(tar.subarray(at - 257).fill(0, 156, 512));
    expect(await read('a', tar)).toEqual({ ...WHOLE, files: ['a/m1.log', 'a/m2.log', 'a/m3.log'] });
  });

  it('with a damaged first header is reported as damaged', async () => {
    expect(await read('a', replaced(await tarOf(FILLER, ...LOGS), 'filler', 'fuller'))).toMatchObject({
      ...WHOLE,
      notes: ['a is damaged at its start, so files may be missing.'],
    });
  });

  it('is not assumed from NULs, or from text that happens to hold its own checksum', async () => {
    const text = Buffer.from(`${'x'.repeat(600)}\n`);
    sign(text, '  ');
    for (const start of [text, Buffer.alloc(4096)])
      expect(await read('a', Buffer.concat([start, log('m1')]))).toMatchObject({ files: ['a'], notes: [] });
  });

  it('keeps long and non-ASCII names', async () => {
    const names = [`${'folder/'.repeat(20)}m1.log`, `${'x'.repeat(200)}.log`, 'büro/m3.log'];
    const tar = await tarOf(...LOGS.map(([, content], i) => [{ name: names[i]! }, content] as const));
    expect((await read('a', tar)).files).toEqual(names.map((name) => `a/${name}`));
  });

  it('has its links and devices reported, but not its folders', async () => {
    const tar = await tarOf(
      [{ name: 'logs/', type: 'directory' }],
      [{ name: 'soft.log', type: 'symlink', linkname: '/var/log/0.log' }],
      [{ name: 'hard.log', type: 'link', linkname: 'm1.log' }],
      [{ name: 'pipe', type: 'fifo' }],
      ...LOGS,
    );
    expect(await read('a', tar)).toMatchObject({
      ...WHOLE,
      unread: [
        'a/soft.log: It was not read: it is a link to /var/log/0.log.',
        'a/hard.log: It was not read: it is a link to m1.log.',
        'a/pipe: It was not read: it is not a regular file.',
      ],
    });
  });

  it('with only links is rejected with their names', async () => {
    const tar = await tarOf(...['x', 'y'].map((name) => [{ name, type: 'symlink', linkname: 'z' }] as const));
    await expect(findingsOf({ a: tar })).rejects.toThrow(/^No log could be read\. a\/x was.*link.* a\/y was/);
  });

  it('is still read after a damaged header', async () => {
    const tar = replaced(await tarOf(LOGS[0]!, FILLER, ...LOGS.slice(1)), 'filler', 'fuller');
    expect(await read('a', tar)).toMatchObject({
      ...WHOLE,
      notes: ['a is damaged after m1.log, so files may be missing.'],
    });
  });

  it('that is truncated between two files is reported as truncated', async () => {
    expect(await read('a', (await tarOf(...LOGS)).subarray(0, -1024))).toMatchObject({
      ...WHOLE,
      notes: [expect.stringContaining('cut short after m3.log')],
    });
  });

  it('that is truncated within a log keeps the complete lines before the cut', async () => {
    const tar = await tarOf(...LOGS);
    const { lines, notes } = await read('a', tar.subarray(0, tar.lastIndexOf('}\n') - 5));
    expect(lines).toBe(231);
    expect(notes).toEqual([
      'a/m3.log was only partly read: it is cut short.',
      expect.stringContaining('cut short at m3.log'),
    ]);
  });
});

describe('a gzip file', () => {
  it.each([1, 4, 8])('that lacks the last %i bytes of a tar loses no line', async (missing) => {
    expect(await read('a', gzipSync(await tarOf(...LOGS)).subarray(0, -missing))).toMatchObject({
      ...WHOLE,
      notes: ['a is cut short after its last file, so its checksum could not be verified.'],
    });
  });

  it('with a wrong checksum has its log dropped', async () => {
    const changed = changedGzip(Buffer.concat([log('m1'), FILLER[1]]));
    const tar = await tarOf([{ name: 'm1.log.gz' }, changed], ...LOGS.slice(1));
    expect(await read('a', tar)).toMatchObject({
      files: ['a/m2.log', 'a/m3.log'],
      notes: ['a/m1.log.gz was not read: it is damaged and fails its checksum.'],
    });
  });

  it.each([
    ['intact headers', (tar: Buffer) => tar],
    ['a damaged header', (tar: Buffer) => replaced(tar, 'filler', 'fuller')],
  ])('with a wrong checksum is rejected if it holds a tar with %s', async (_, change) => {
    const changed = changedGzip(change(await tarOf(...LOGS, FILLER)));
    await expect(findingsOf({ 'a.tgz': changed })).rejects.toThrow(
      /^a\.tgz is damaged and fails its checksum/,
    );
  });
});

describe('the end of gzip data', () => {
  const TEXT = Buffer.from('Connection to büro closed.\r\n');
  const SKIPPED = 'was skipped: it has 29 bytes of text after the gzip data';
  const DAMAGED = 'its intact gzip data is followed by damaged or unknown data';
  const CORRUPT = 'it is damaged and fails its checksum';
  const CUT_SHORT = 'it is cut short, so its checksum could not be verified';
  const [ONE, TWO] = [gzipSync('one\n'), gzipSync('two\n')];
  const flipped = (bytes: Buffer, at: number) => bytes.map((byte, i) => (i === at ? byte ^ 0x40 : byte));

  /** The content and the errors of a file that arrives in chunks of `size` bytes. */
  async function unpacked(parts: readonly Uint8Array[], size: number) {
    const bytes = Buffer.concat(parts);
    const pieces = Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
      bytes.subarray(i * size, (i + 1) * size),
    );
    const found = { content: '', errors: [] as string[] };
    for await (const { chunks } of plainFiles({ name: 'a', chunks: Readable.from(pieces) })) {
      try {
        for await (const chunk of chunks) found.content += Buffer.from(chunk).toString('latin1');
      } catch (error) {
        found.errors.push((error as Error).message);
      }
    }
    return found;
  }

  /** A member with every optional header field. */
  function withFields(member: Buffer): Buffer {
    const header = Buffer.concat([member.subarray(0, 10), Buffer.from('\x02\0\0xname\0comment\0')]);
    header[3] = 0x1e;
    const checksum = crc32(header);
    return Buffer.concat([header, Buffer.from([checksum, checksum >>> 8]), member.subarray(10)]);
  }

  it.each([
    ['nothing', [], '', []],
    ['text', [TEXT], '', [SKIPPED]],
    ['one line break', [Buffer.from('\n')], '', [expect.stringContaining(' 1 byte of text')]],
    ['padding', [Buffer.alloc(30)], '', []],
    ['padding and text', [Buffer.alloc(3), TEXT], '', [SKIPPED]],
    ['members and text', [ONE, gzipSync(''), withFields(TWO), TEXT], 'one\ntwo\n', [SKIPPED]],
    ['text and a member', [TEXT, TWO], '', [DAMAGED]],
    ['padding and a member', [Buffer.alloc(3), TWO], '', [DAMAGED]],
    ['a member without its magic', [flipped(TWO, 0)], '', [DAMAGED]],
    ['the first byte of a member', [TWO.subarray(0, 1)], '', [CUT_SHORT]],
    ['a member without its last byte', [TWO.subarray(0, -1)], 'two\n', [CUT_SHORT]],
  ])('is found at any chunk boundary before %s', async (_, after, more, errors) => {
    // The first 2,048 bytes are joined into one chunk, so the member has to be longer.
    const start = 'x'.repeat(2048);
    const parts = [gzipSync(start, { level: 0 }), ...after];
    for (const size of [1, 2, 3, 7, ...Array.from({ length: 30 }, (__, i) => 2058 + i), 4096])
      expect(await unpacked(parts, size), `chunks of ${size}`).toEqual({ content: start + more, errors });
  });

  it.each([0, 1, 1 << 16, (1 << 16) + 1, 1 << 20])('is found after %i bytes of content', async (length) => {
    const noise = createHash('shake128', { outputLength: length }).digest('hex').slice(length);
    for (const content of [noise, 'x'.repeat(length)]) {
      const member = gzipSync(content);
      for (const size of [1 << 16, member.length - 8, member.length, 1 << 22]) {
        const found = await unpacked([member, member, TEXT], size);
        expect(found.errors).toEqual([SKIPPED]);
        expect(found.content === content + content).toBe(true);
      }
    }
  });

  it.each([
    ['magic', flipped(TWO, 1)],
    ['method', flipped(TWO, 2)],
    ['flags', flipped(TWO, 3)],
    ['name', flipped(withFields(TWO), 15)],
    ['name length', Buffer.concat([withFields(TWO).subarray(0, 14), FILLER[1]])],
    ['data', flipped(TWO, 11)],
    ['checksum', flipped(TWO, TWO.length - 8)],
    ['size', flipped(TWO, TWO.length - 1)],
    ['end', TWO.subarray(0, -8)],
  ])('is not assumed at a second member with a wrong %s', async (_, member) => {
    expect((await unpacked([ONE, member, TEXT], 4096)).errors).toEqual([CORRUPT]);
  });

  it('leaves the last line of a log, even without its line break', async () => {
    const gzip = Buffer.concat([gzipSync(log('m1').subarray(0, -1)), TEXT]);
    expect(await read('a', await tarOf([{ name: 'm1.log.gz' }, gzip], ...LOGS.slice(1)))).toMatchObject({
      ...WHOLE,
      notes: [`The end of a/m1.log.gz ${SKIPPED}.`],
    });
  });

  it.each([
    ['text', TEXT, `The end of a ${SKIPPED}.`],
    ['a damaged member', flipped(TWO, 0), `a was only partly read: ${DAMAGED}.`],
  ])('leaves a tar readable before %s', async (_, after, note) => {
    for (const tar of [await tarOf(...LOGS), await tarOf(...LOGS, FILLER)])
      expect(await read('a', Buffer.concat([gzipSync(tar), after]))).toMatchObject({
        ...WHOLE,
        notes: [note],
      });
  });

  it('with a wrong checksum has a small tar skipped, and the other files read', async () => {
    const a = Buffer.concat([changedGzip(await tarOf(LOGS[0]!)), TEXT]);
    const { files, notes } = await findingsOf({ a, 'm2.log': log('m2') });
    expect(files.map(({ name }) => name)).toEqual(['m2.log']);
    expect(notes).toContain(`a was not read: ${CORRUPT}.`);
  });
});

describe('the zip reader', () => {
  it('drops an entry with a wrong checksum', async () => {
    expect(await read('a', archive('flipped-digit.zip'))).toMatchObject({
      files: ['a/m2.log', 'a/m3.log'],
      notes: ['a/m1.log was not read: it is damaged and fails its checksum.'],
    });
  });

  it('continues after a damaged entry header', async () => {
    const zip = archive('absolute.zip');
    zip.writeUInt32LE(0, zip.indexOf('PK\x03\x04', 4));
    expect(await read('a', zip)).toMatchObject({
      files: ['a/var/log/etcd/m1.log', 'a/var/log/etcd/m3.log'],
      notes: [expect.stringMatching(/m2\.log was not read: it is damaged/)],
    });
  });

  it('tolerates any entry names, and an entry with another compression method', async () => {
    expect(await read('a', archive('bzip2-odd-names.zip'))).toMatchObject({
      elections: ELECTIONS,
      files: ['a/m1.log', 'a/C:/logs/m2.log', 'a/logs/m3.log'],
      notes: ['a/notes.txt was not read: it is compressed with bzip2, so unpack it first.'],
    });
  });

  it('reports an encrypted entry and a link, and reads the rest', async () => {
    expect(await read('a', archive('one-encrypted.zip'))).toMatchObject({
      lines: 232,
      unread: [
        expect.stringMatching(/notes\.txt: .*encrypted/),
        expect.stringMatching(/current\.log: .*link/),
      ],
    });
  });

  it('rejects a zip without its index and suggests a remedy', async () => {
    await expect(findingsOf({ a: archive('absolute.zip').subarray(0, -30) })).rejects.toThrow(
      /a was not read: it is cut short or damaged, so copy it again/,
    );
  });
});
