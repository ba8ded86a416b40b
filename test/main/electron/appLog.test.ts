import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { AppLog } from '../../../src/main/electron/appLog';

it('the app log is rotated above 1 MiB, and appended to otherwise', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-log-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'app.log');
  await writeFile(path, 'x'.repeat(2 ** 20 + 1));
  new AppLog(path).write('first launch');
  new AppLog(path).write('second launch\n');
  expect(await readFile(path, 'utf8')).toMatch(/^\S+Z first launch\n\S+Z second launch\n$/);
  expect(await readFile(`${path}.old`, 'utf8')).toHaveLength(2 ** 20 + 1);
});
