import { execFileSync } from 'node:child_process';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { folderForTest } from '../folders';
import { startIn } from './terminal';
import { needs } from '../needs';

it('a signal ends a command whose input blocks forever', needs('POSIX'), async () => {
  const folder = folderForTest();
  const pipe = join(folder, 'trials.csv');
  execFileSync('mkfifo', [pipe]);
  const command = startIn(folder, 'import', pipe);
  // Opening a named pipe waits for its reader.
  const writer = await open(pipe, 'w');
  onTestFinished(async () => {
    await writer.close();
  });
  command.child.kill('SIGTERM');
  const { code, signal } = await command.ended;
  // A signal that arrives before the first read allows a clean stop.
  expect(`${code ?? signal}: ${command.err()}`).toMatch(
    /^(SIGTERM: Gave up waiting for a clean stop after 8 s|130: Stopped: nothing was imported)\.\n$/,
  );
});
