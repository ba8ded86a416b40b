import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { etcd } from '../../../src/lab/systems/etcd';
import { candidatePaths, findProgram } from '../../../src/lab/systems/program';

it('the program search looks for .exe files on Windows', () => {
  expect(candidatePaths('etcd', undefined, 'win32', 'C:\\bin;;"C:\\Program Files\\etcd"')).toEqual([
    'C:\\bin\\etcd.exe',
    'C:\\Program Files\\etcd\\etcd.exe',
  ]);
  expect(candidatePaths('etcd', 'C:\\etcd-3.5', 'win32', '')[0]).toBe('C:\\etcd-3.5.exe');
  expect(candidatePaths('etcd', 'C:\\ETCD.EXE', 'win32', '')).toEqual(['C:\\ETCD.EXE']);
});

it('the program search tries Homebrew’s folders after the PATH that Finder provides', () => {
  const paths = candidatePaths('etcd', undefined, 'darwin', '/usr/bin:/bin');
  expect(paths.slice(0, 2)).toEqual(['/usr/bin/etcd', '/bin/etcd']);
  expect(paths).toEqual(expect.arrayContaining(['/opt/homebrew/bin/etcd', '/usr/local/bin/etcd']));
});

it('findProgram does not mistake a folder for a program', async () => {
  await expect(findProgram(etcd, tmpdir())).rejects.toThrow('There is no program');
});

it.skipIf(process.platform === 'win32')('findProgram refuses an etcd that lacks --pre-vote', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-program-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const found = async (version: string) => {
    const path = join(folder, version);
    await writeFile(path, `#!/bin/sh\necho "etcd Version: ${version}"\n`, { mode: 0o755 });
    return (await findProgram(etcd, path)).version;
  };
  await expect(found('3.3.27')).rejects.toThrow(
    'is etcd 3.3.27, which has no --pre-vote flag: install etcd 3.4 or later, or specify its path with --binary.',
  );
  for (const version of ['3.4.0', '3.10.1', '4.0.0-rc.1']) expect(await found(version)).toBe(version);
});
