import { execFileSync } from 'node:child_process';
import { chmod, chown, link, lstat, readFile, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeOutput } from '../../../src/lab/runs/outputFile';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});

describe('an output file chosen by the user', needs('POSIX'), () => {
  it('is written through a symbolic link, even a dangling one', async () => {
    const symbolic = join(folder, 'link');
    await symlink('target', symbolic);
    for (const text of ['first', 'second']) {
      await writeOutput(symbolic, text);
      expect(await readFile(join(folder, 'target'), 'utf8')).toBe(text);
    }
    expect((await lstat(symbolic)).isSymbolicLink()).toBe(true);
  });

  it.each(['600', '664', '777'])(
    'keeps mode %s whatever the umask, and may have a long name',
    async (octal) => {
      const mode = Number.parseInt(octal, 8);
      const path = join(folder, 'x'.repeat(250));
      await writeFile(path, 'old');
      await chmod(path, mode);
      await writeOutput(path, 'new');
      expect((await stat(path)).mode & 0o777).toBe(mode);
    },
  );

  it('keeps its hard links', async () => {
    const [path, other] = [join(folder, 'report'), join(folder, 'published')];
    await writeFile(path, 'old and longer');
    await link(path, other);
    await writeOutput(path, 'new');
    expect(await readFile(other, 'utf8')).toBe('new');
  });

  it('keeps its owner and group when root replaces it', needs('root'), async () => {
    const path = join(folder, 'report');
    await writeFile(path, 'old');
    await chown(path, 1234, 5678);
    const { ino } = await stat(path);
    await writeOutput(path, 'new');
    expect(await stat(path)).toMatchObject({
      uid: 1234,
      gid: 5678,
      ino: expect.toSatisfy((now) => now !== ino),
    });
  });

  it.each([
    ['owner', 1, 0],
    ['group', 0, 1],
  ])('is written in place by a user who cannot restore its %s', async (_what, userOffset, groupOffset) => {
    const path = join(folder, 'report');
    await writeFile(path, 'old');
    if (process.geteuid?.() === 0) await chown(path, 1234, 5678);
    const { ino, uid, gid } = await stat(path);
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(process, 'geteuid').mockReturnValue(uid + userOffset);
    vi.spyOn(process, 'getgroups').mockReturnValue([gid + groupOffset]);
    await writeOutput(path, 'new');
    expect(await stat(path)).toMatchObject({ ino, uid, gid });
    expect(await readFile(path, 'utf8')).toBe('new');
  });

  it('is written in place on Windows, which keeps its ACL', async () => {
    const path = join(folder, 'report');
    await writeFile(path, 'old');
    const { ino } = await stat(path);
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
    await writeOutput(path, 'new');
    expect([(await stat(path)).ino, await readFile(path, 'utf8')]).toEqual([ino, 'new']);
  });

  it('may be a pipe', async () => {
    const pipe = join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const [text] = await Promise.all([readFile(pipe, 'utf8'), writeOutput(pipe, 'page')]);
    expect(text).toBe('page');
    expect((await stat(pipe)).isFIFO()).toBe(true);
  });
});
