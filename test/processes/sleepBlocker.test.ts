import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { JobQueue, type Job } from '../../src/service/jobs/jobQueue';
import { holderCommands, systemSleepBlocker } from '../../src/service/jobs/sleepBlocker';
import { needs } from '../needs';
import { folderForTest } from '../folders';

describe('the job queue', () => {
  let told: string[];
  let jobs: JobQueue;
  const untilStopped: Job = {
    needs: 'nothing',
    run: async (signal) => {
      await once(signal, 'abort');
    },
  };

  beforeEach(() => {
    told = [];
    jobs = new JobQueue(
      () => Promise.reject(new Error('no machine')),
      () => {
        told.push('block');
        return () => told.push('allow');
      },
    );
  });

  it('blocks sleep from the first job to the end of the last', async () => {
    await jobs.start('measurement', () => Promise.resolve(untilStopped));
    let finish = (): void => undefined;
    const running = new Promise<void>((begun) => {
      const run = () =>
        new Promise<void>((resolve) => {
          finish = resolve;
          begun();
        });
      jobs.add({
        id: 'next',
        kind: 'sweep',
        open: () => Promise.resolve({ needs: 'nothing', run }),
        onProblem() {},
      });
    });
    await jobs.stop('measurement');
    await running;
    expect(told).toEqual(['block']);
    finish();
    await jobs.close();
    expect(told).toEqual(['block', 'allow']);
  });

  it('allows sleep after a job that could not begin, and blocks it again for the next', async () => {
    await expect(jobs.start('sweep', () => Promise.reject(new Error('no')))).rejects.toThrow('no');
    await jobs.stop('sweep');
    await jobs.start('figure16', () => Promise.resolve(untilStopped));
    expect(told).toEqual(['block', 'allow', 'block']);
    await jobs.close();
    expect(told.at(-1)).toBe('allow');
  });
});

describe('the system sleep blocker', () => {
  let folder: string;
  beforeEach(() => {
    folder = folderForTest();
  });

  function isRunning(pid: number): boolean {
    try {
      return process.kill(pid, 0);
    } catch {
      return false;
    }
  }

  it('falls back to the next command if the first fails, and ends it on release', async () => {
    const file = join(folder, 'pid');
    const hold = 'fs.writeFileSync(process.argv[1], `${process.pid}\\n`); setInterval(() => {}, 1000)';
    const allow = systemSleepBlocker([
      [process.execPath, '-e', 'process.exit(1)'],
      [process.execPath, '-e', hold, file],
    ])();
    onTestFinished(allow);
    await expect.poll(() => readFile(file, 'utf8')).toMatch(/\n$/);
    const pid = Number(await readFile(file, 'utf8'));
    expect(isRunning(pid)).toBe(true);
    allow();
    await expect.poll(() => isRunning(pid)).toBe(false);
  });

  it('tolerates a missing command', () => {
    expect(systemSleepBlocker([[join(folder, 'missing')]])()).not.toThrow();
  });

  it('waits for the lab’s process on macOS and Windows', () => {
    expect(holderCommands('darwin', 42)).toEqual([['caffeinate', '-i', '-w', '42']]);
    expect(holderCommands('win32', 42)[0]?.at(-1)).toMatch(/State\(2147483649\); Wait-Process -Id 42$/);
  });

  it('runs during a measurement, and ends if the lab is killed', needs('Linux'), async () => {
    const file = join(folder, 'told');
    const standIn = `#!/bin/sh\necho "$1" > '${file}'\nshift 3\n"$@"\necho released >> '${file}'\n`;
    await writeFile(join(folder, 'systemd-inhibit'), standIn, { mode: 0o755 });
    const words = ['measure', '--engine', 'simulation', '--kind', 'steady', '--trials', '1000000'];
    const lab = spawn(process.execPath, ['out/main/cli.js', ...words, '--out', folder], {
      env: { ...process.env, PATH: `${folder}${delimiter}${process.env['PATH'] ?? ''}` },
      stdio: 'ignore',
    });
    onTestFinished(() => void lab.kill('SIGKILL'));
    await expect.poll(() => readFile(file, 'utf8')).toBe('--what=idle:sleep\n');
    lab.kill('SIGKILL');
    await expect.poll(() => readFile(file, 'utf8')).toBe('--what=idle:sleep\nreleased\n');
  });
});
