import { chmod, chown, mkdir, readdir, readFile, stat, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writeWhole } from '../../../src/lab/runs/wholeFile';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

it('writeWhole replaces a file atomically', async () => {
  const path = join(folder, 'summary.json');
  await writeWhole(path, 'old');
  await writeWhole(path, ['new', Buffer.from(' and whole')]);
  expect(await readFile(path, 'utf8')).toBe('new and whole');
  expect(await readdir(folder)).toEqual(['summary.json']);
});

it('concurrent writeWhole calls leave one writer’s complete content', async () => {
  const path = join(folder, 'about.json');
  const texts = ['a', 'b', 'c'].map((letter) => letter.repeat(1 << 20));
  await Promise.all(texts.map((text) => writeWhole(path, text)));
  expect(texts).toContain(await readFile(path, 'utf8'));
  expect(await readdir(folder)).toEqual(['about.json']);
});

it('a failed writeWhole keeps the old content and leaves no partial file', async () => {
  const path = join(folder, 'taken');
  await mkdir(join(path, 'by-a-folder'), { recursive: true });
  await expect(writeWhole(path, 'text')).rejects.toThrow(/^Cannot write to .* with free disk space\.$/);
  expect(await readdir(folder)).toEqual(['taken']);
});

describe('a file that writeWhole replaces', needs('POSIX'), () => {
  it('keeps its mode and owner, unless the caller sets a mode', async () => {
    const path = join(folder, 'settings.json');
    await writeWhole(path, 'old');
    await chmod(path, 0o666);
    if (process.geteuid?.() === 0) await chown(path, 1234, 5678);
    const { mode, uid, gid } = await stat(path);
    await writeWhole(path, 'new');
    expect(await stat(path)).toMatchObject({ mode, uid, gid });
    await writeWhole(path, 'secret', 0o600);
    expect(await stat(path)).toMatchObject({ mode: mode & ~0o066, uid, gid });
  });

  it('is not the target of a symbolic link', async () => {
    await writeWhole(join(folder, 'elsewhere'), 'kept');
    await symlink('elsewhere', join(folder, 'summary.json'));
    await writeWhole(join(folder, 'summary.json'), 'new');
    expect(await readFile(join(folder, 'elsewhere'), 'utf8')).toBe('kept');
  });
});
