import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { severalPaths } from '../../../src/terminal/commandLine/wildcards';
import { folderForTest } from '../../folders';

it.each([
  ['*-wide', ['1-wide', '2-wide']],
  ['1*', ['1-narrow', '1-wide']],
  ['*a*w', ['1-narrow']],
  ['1-wide*e', ['1-wide*e']],
  ['none/*', ['none/*']],
])('a path %s that the shell left alone becomes %j', async (pattern, expected) => {
  const folder = folderForTest();
  for (const name of ['2-wide', '1-wide', '1-narrow', '.hidden-wide']) await mkdir(join(folder, name));
  expect(severalPaths('runs').read([join(folder, pattern)])).toEqual(
    expected.map((name) => join(folder, name)),
  );
});
