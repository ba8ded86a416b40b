import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { writeOutput } from '../../../src/lab/runs/outputFile';

/** The faults of the drive that holds the file at `path`. */
const drive = vi.hoisted(() => ({ path: '', isLocked: false, refuses: (_offset: number): boolean => false }));

vi.mock('node:fs/promises', async (original) => {
  const real = await original<typeof import('node:fs/promises')>();
  async function open(path, flags) {
    if (path === drive.path && drive.isLocked) throw new Error('the file is open in another program');
    const file = await real.open(path, flags);
    if (path !== drive.path) return file;
    const write = file.write.bind(file);
    return Object.assign(file, {
      write: (buffer, start, _length, offset) =>
        drive.refuses(offset)
          ? Promise.reject(new Error('the drive failed'))
          : write(buffer, start, 1, offset),
    });
  }
  return { ...real, open };
});

const [OLD, NEW] = ['old rows', 'new and longer rows'];
let folder;

beforeEach(async () => {
  folder = await realpath(mkdtempSync(join(tmpdir(), 'raft-lab-in-place-')));
  Object.assign(drive, { path: join(folder, 'export.csv'), isLocked: false, refuses: () => false });
  writeFileSync(drive.path, OLD);
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder);
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const contents = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));

describe('an export that replaces a file on Windows', () => {
  it.each([NEW, 'new', ''])('leaves only the new content %j', async (content) => {
    await writeOutput(drive.path, content);
    expect(contents()).toEqual([content]);
  });

  it.each([
    ['the disk fills up', { refuses: (offset) => offset > OLD.length + 2 }],
    ['another program has locked the file', { isLocked: true }],
  ])('keeps the old content if %s', async (_what, fault) => {
    Object.assign(drive, fault);
    await expect(writeOutput(drive.path, NEW)).rejects.toThrow(`Cannot write to ${drive.path}`);
    expect(contents()).toEqual([OLD]);
  });

  it('keeps the old content if the new content breaks off', async () => {
    async function* brokenOff() {
      yield NEW;
      await Promise.reject(new Error('cancelled'));
    }
    await expect(writeOutput(drive.path, brokenOff())).rejects.toThrow('is unchanged');
    expect(contents()).toEqual([OLD]);
  });

  it('names a file with the whole new content if the drive fails amid the old content', async () => {
    drive.refuses = (offset) => offset === 3;
    const { message } = await writeOutput(drive.path, NEW).catch((error) => error);
    expect(readFileSync(/content is in (.+): copy/.exec(message)![1], 'utf8')).toBe(NEW);
  });
});
