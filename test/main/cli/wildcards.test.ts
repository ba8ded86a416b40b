import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { severalPaths } from '../../../src/terminal/commandLine/wildcards';

it.each([
  ['*-wide', ['1-wide', '2-wide']],
  ['1*', ['1-narrow', '1-wide']],
  ['*a*w', ['1-narrow']],
  ['1-wide*e', ['1-wide*e']],
  ['none/*', ['none/*']],
])('a path %s that the shell left alone becomes %j', async (pattern, expected) => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-wildcards-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const name of ['2-wide', '1-wide', '1-narrow', '.hidden-wide']) await mkdir(join(folder, name));
  expect(severalPaths('runs').read([join(folder, pattern)])).toEqual(
    expected.map((name) => join(folder, name)),
  );
});
