import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writeOutput } from '../../../src/lab/runs/outputFile';
import { writeWhole } from '../../../src/lab/runs/wholeFile';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

const IS_MAC = process.platform === 'darwin';

let folder: string;
let path: string;
beforeEach(() => {
  folder = folderForTest();
  path = join(folder, 'report');
});

function addEntry(to: string, linux: string, mac: string): void {
  execFileSync(IS_MAC ? '/bin/chmod' : 'setfacl', IS_MAC ? ['+a', mac, to] : ['-m', linux, to]);
}
const share = () => addEntry(path, 'u:1234:rw', 'daemon allow read,write');

function access(): string {
  if (!IS_MAC) return execFileSync('getfacl', ['-np', path], { encoding: 'utf8' });
  return execFileSync('/bin/ls', ['-lne', path], { encoding: 'utf8' }).replace(/(?<=^.{10}).*/, '');
}

describe.each([
  ['an output', writeOutput],
  ['a stored file', writeWhole],
])('%s with an ACL', needs('setfacl or macOS'), (_what, write) => {
  async function expectSameAccess(): Promise<void> {
    const before = access();
    for (const text of ['new', 'x']) {
      await write(path, text);
      expect([access(), await readFile(path, 'utf8')]).toEqual([before, text]);
    }
  }

  it('stays shared with one user, and private from its group', async () => {
    await writeFile(path, 'old and longer', { mode: 0o600 });
    share();
    await expectSameAccess();
  });

  it('stays closed to a user who was excluded', async () => {
    await writeFile(path, 'old and longer', { mode: 0o644 });
    addEntry(path, 'u:1234:-', 'daemon deny read');
    await expectSameAccess();
  });

  it('keeps an ACL that was added after this process wrote the file', async () => {
    await write(path, 'first');
    // A file's ctime moves in ticks of a few milliseconds.
    await new Promise((resolve) => setTimeout(resolve, 20));
    share();
    await expectSameAccess();
  });

  it('is not opened to the users of a default ACL that its folder got later', async () => {
    await writeFile(path, 'old', { mode: 0o640 });
    addEntry(folder, 'd:u:1234:rw', 'daemon allow read,file_inherit');
    await write(path, 'new');
    expect(access()).not.toMatch(/^user:1234:rw-(?!\s+#effective:---)|allow read/m);
  });

  it('stays shared by its folder’s default ACL', async () => {
    addEntry(folder, 'd:u:1234:rw', 'daemon allow read,file_inherit');
    await writeFile(path, 'old');
    await expectSameAccess();
  });
});
