import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { AppLog } from '../../../src/main/electron/appLog';
import { folderForTest } from '../../folders';

it('the app log is rotated above 1 MiB, and appended to otherwise', async () => {
  const folder = folderForTest();
  const path = join(folder, 'app.log');
  await writeFile(path, 'x'.repeat(2 ** 20 + 1));
  new AppLog(path).write('first launch');
  new AppLog(path).write('second launch\n');
  expect(await readFile(path, 'utf8')).toMatch(/^\S+Z first launch\n\S+Z second launch\n$/);
  expect(await readFile(`${path}.old`, 'utf8')).toHaveLength(2 ** 20 + 1);
});
