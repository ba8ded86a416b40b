import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeWhole } from '../../../src/lab/runs/wholeFile';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-whole-'));
});
afterEach(async () => {
  await rm(folder, { recursive: true });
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
