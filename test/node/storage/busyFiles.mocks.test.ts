import { rename, rm } from 'node:fs/promises';
import { beforeEach, expect, it, vi } from 'vitest';
import { removePath, renameFile } from '../../../src/node/storage/busyFiles';

vi.mock('node:fs/promises');
vi.mock('node:timers/promises');

const failure = (code: string) => Object.assign(new Error(code), { code });

beforeEach(() => {
  vi.resetAllMocks();
});

it('a file that a scanner holds for a while is renamed and deleted when it is free', async () => {
  vi.mocked(rename).mockRejectedValueOnce(failure('EPERM')).mockRejectedValueOnce(failure('EBUSY'));
  vi.mocked(rm).mockRejectedValueOnce(failure('EBUSY'));
  const closeTarget = vi.fn(() => Promise.resolve());
  await renameFile('a', 'b', closeTarget);
  await removePath('a');
  expect([rename, rm, closeTarget].map((call) => vi.mocked(call).mock.calls.length)).toEqual([3, 2, 1]);
});

it('the target stays open where the system replaces open files', async () => {
  const closeTarget = vi.fn(() => Promise.resolve());
  await renameFile('a', 'b', closeTarget);
  expect(closeTarget).not.toHaveBeenCalled();
});

it('a file that stays busy eventually fails, and any other error fails immediately', async () => {
  vi.mocked(rename).mockRejectedValue(failure('EPERM'));
  await expect(renameFile('a', 'b')).rejects.toThrow('EPERM');
  vi.mocked(rm).mockRejectedValue(failure('EROFS'));
  await expect(removePath('a')).rejects.toThrow('EROFS');
  expect(rm).toHaveBeenCalledOnce();
});
