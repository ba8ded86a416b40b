import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import * as z from 'zod';
import { atMost, told, type Figure } from './figure';
import { ROOT } from './lab';

const TRIALS = 300;
const IMITATION = pathToFileURL(join(ROOT, 'test/processes/imitateWindows.mjs')).href;

const resultSchema = z.object({
  clean: z.number(),
  splitVoteRate: z.object({ value: z.number(), low: z.number(), high: z.number() }),
});

/** Measurements with the 15.6 ms timers of Windows imitated, each at the same time as a control. */
export async function coarseTimers(): Promise<Figure[]> {
  return [
    ...(await compare('coarse timeouts', 'timeouts')),
    ...(await compare('all waits coarse', 'timeouts,naps')),
  ];
}

async function compare(name: string, imitated: string): Promise<Figure[]> {
  const [control, coarse] = await Promise.all([measure('nothing'), measure(imitated)]);
  const percent = (fraction: number): string => (100 * fraction).toFixed(1);
  const inWords = ({ clean, splitVoteRate: { value, low, high } }: typeof control): string =>
    `${percent(clean / TRIALS)}% clean, ${percent(value)}% split (95% CI ${percent(low)}–${percent(high)}%)`;
  return [
    told(`${name}: control`, inWords(control)),
    told(`${name}: 15.6 ms tick`, inWords(coarse)),
    atMost(`${name}: clean trials lost`, (100 * (control.clean - coarse.clean)) / TRIALS, 10, 'points'),
  ];
}

async function measure(imitated: string): Promise<z.infer<typeof resultSchema>> {
  const runs = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const flags = ['--trials', String(TRIALS), '--concurrency', '1', '--seed', '1', '--json'];
  try {
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [`${ROOT}out/main/cli.js`, 'measure', ...flags],
      {
        env: {
          ...process.env,
          NODE_OPTIONS: `--import ${IMITATION}`,
          IMITATE: imitated,
          RAFT_LAB_RUNS: runs,
        },
      },
    );
    return resultSchema.parse(JSON.parse(stdout));
  } finally {
    await rm(runs, { recursive: true });
  }
}
