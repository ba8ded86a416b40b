import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newCodeCacheFolder } from '../../../src/main/electron/codeCache';

it('a launch discards the code cache of the previous one', async () => {
  const userData = await mkdtemp(join(tmpdir(), 'raft-lab-user-'));
  onTestFinished(() => rm(userData, { recursive: true }));
  const log = { write: vi.fn() };
  await writeFile(join(await newCodeCacheFolder(userData, log), 'old.cache'), '');
  const folder = await newCodeCacheFolder(userData, log);
  expect(await readdir(dirname(folder), { recursive: true })).toEqual([basename(folder)]);
});
