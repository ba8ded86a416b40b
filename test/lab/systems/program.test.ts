import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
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
