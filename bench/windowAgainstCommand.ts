import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listRuns } from '../src/lab/runs/library';
import { atLeast, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { measureOnceInWindow } from './measureInWindow';
import { whileWatchingTheHost } from './stolen';

/** Number of alternating pairs of runs. A single pair's ratio varies by a third. */
const PAIRS = 4;
/** The window's first settings, as flags. */
const FLAGS = ['--fast', '--latency', '15', '--load', '2', '--trials', '20000'];
/** The time limit of `M`, s. */
const LIMIT_SECONDS = 30;

/** Counts the trials of `M` in Chromium, and those of `measure` with the same settings in the same time. */
export async function windowAgainstCommand(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const { result, figures } = await whileWatchingTheHost('M against measure', async () => {
      const pairs: Figure[] = [];
      const sums = { window: 0, clean: 0, command: 0 };
      for (let pair = 1; pair <= PAIRS; pair++) {
        const { trials, clean, seconds } = await measureOnceInWindow(ROOT, join(folder, `window-${pair}`));
        const ofCommand = await trialsOfCommand(
          Math.min(LIMIT_SECONDS, seconds),
          join(folder, `command-${pair}`),
        );
        pairs.push(
          told(`pair ${pair}`, `M ${trials} trials in ${seconds.toFixed(1)} s, measure ${ofCommand}`),
        );
        sums.window += trials;
        sums.clean += clean;
        sums.command += ofCommand;
      }
      return [
        ...pairs,
        atLeast('M: trials ÷ those of measure', sums.window / sums.command, 0.7, '×'),
        told('M: clean', `${((100 * sums.clean) / sums.window).toFixed(1)}%`),
      ];
    });
    return [...result, ...figures];
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function trialsOfCommand(seconds: number, runsFolder: string): Promise<number> {
  const words = [join(ROOT, 'out/main/cli.js'), 'measure', ...FLAGS, '--out', runsFolder];
  const command = spawn(process.execPath, words, { stdio: 'ignore' });
  const exited = once(command, 'exit');
  await delay(1000 * seconds);
  command.kill('SIGINT');
  await exited;
  const [run] = await listRuns(runsFolder);
  if (run?.summary == null) throw new Error('raft-lab measure stored no run');
  return run.summary.trials;
}
