import { readdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { newCodeCacheFolder } from '../../../src/main/electron/codeCache';
import { folderForTest } from '../../folders';

it('a launch discards the code cache of the previous one', async () => {
  const userData = folderForTest();
  const log = { write: vi.fn() };
  await writeFile(join(await newCodeCacheFolder(userData, log), 'old.cache'), '');
  const folder = await newCodeCacheFolder(userData, log);
  expect(await readdir(dirname(folder), { recursive: true })).toEqual([basename(folder)]);
});
