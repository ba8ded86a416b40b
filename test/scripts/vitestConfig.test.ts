import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderForTest } from '../folders';

it('every project gets the real path of a temporary folder that is behind a link, as on macOS', async () => {
  const folder = folderForTest();
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const [real, link] = [join(folder, 'real'), join(folder, 'link')];
  await mkdir(real);
  await symlink(real, link, 'junction');
  vi.stubEnv('TMPDIR', link).stubEnv('TEMP', link);
  const { default: config } = await import('../../vitest.config');
  const given = config.test!.projects!.flatMap(({ test: { env } }) => [env.TMPDIR, env.TEMP]);
  expect(new Set(given)).toEqual(new Set([real]));
});
