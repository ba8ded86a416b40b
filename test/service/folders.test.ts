import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writableFolder } from '../../src/service/folders';
import { needs } from '../needs';
import { folderForTest } from '../folders';

let base: string;

beforeEach(() => {
  base = folderForTest();
});

describe('a results folder', () => {
  it('is created with its parent folders, and may already exist', async () => {
    const path = join(base, 'a', 'b', 'c');
    expect(await writableFolder(path)).toBe(path);
    expect(await writableFolder(path)).toBe(path);
    expect((await stat(path)).isDirectory()).toBe(true);
  });

  it('is refused if its path or a parent is a file', async () => {
    await writeFile(join(base, 'file'), '');
    for (const path of ['file', 'file/below']) {
      await expect(writableFolder(join(base, path))).rejects.toThrow(/^Results cannot be written to /);
    }
  });

  it('is refused immediately where no folder can be created', needs('Linux'), async () => {
    await expect(writableFolder('/proc/nowhere/below')).rejects.toThrow(/^Results cannot be written to /);
  });
});
