import { execFileSync } from 'node:child_process';
import { lstat, mkdtemp, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { writeOutput } from '../../../src/lab/runs/outputFile';

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-output-'));
});
afterEach(() => rm(folder, { recursive: true }));

describe.skipIf(process.platform === 'win32')('an output file chosen by the user', () => {
  it('is written through a symbolic link, even a dangling one', async () => {
    const link = join(folder, 'link');
    await symlink('target', link);
    for (const text of ['first', 'second']) {
      await writeOutput(link, text);
      expect(await readFile(join(folder, 'target'), 'utf8')).toBe(text);
    }
    expect((await lstat(link)).isSymbolicLink()).toBe(true);
  });

  it('keeps its permissions, and may have a long name', async () => {
    const path = join(folder, 'x'.repeat(250));
    await writeFile(path, 'old', { mode: 0o600 });
    await writeOutput(path, 'new');
    expect((await stat(path)).mode & 0o777).toBe(0o600);
  });

  it('may be a pipe', async () => {
    const pipe = join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const [text] = await Promise.all([readFile(pipe, 'utf8'), writeOutput(pipe, 'page')]);
    expect(text).toBe('page');
    expect((await stat(pipe)).isFIFO()).toBe(true);
  });
});
