import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { inWords, measureCommand, sameRate, type Measured } from './measureCommand';

/** The numbers of trials make the interval of each difference narrower than ± 1.5 points. */
export const SETTINGS = [
  { flags: '--latency 15', kills: 1800, drops: 4000, alsoBusy: true },
  { flags: '--latency 10 --load 20', kills: 900, drops: 2000, alsoBusy: false },
  { flags: '--nodes 3 --election-timeout 50-250 --latency 5', kills: 1700, drops: 4000, alsoBusy: false },
];

/** Whether fast mode measures what SIGKILL on one cluster does. */
export async function fastAgainstKill(): Promise<Figure[]> {
  const runs = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const figures: Figure[] = [];
  try {
    for (const { flags, kills, drops, alsoBusy } of SETTINGS) {
      const killed = await measureCommand(ROOT, `${flags} --concurrency 1 --trials ${kills}`, runs);
      const dropped = () => measureCommand(ROOT, `${flags} --fast --trials ${drops}`, runs);
      figures.push(
        told(`${flags}: SIGKILL`, inWords(killed)),
        ...compared(`${flags}: fast`, await dropped(), killed),
      );
      if (alsoBusy)
        figures.push(...compared(`${flags}: fast, busy core`, await besideBusyCore(dropped), killed));
    }
    return figures;
  } finally {
    await rm(runs, { recursive: true });
  }
}

async function besideBusyCore<T>(work: () => Promise<T>): Promise<T> {
  const busy = spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' });
  try {
    return await work();
  } finally {
    busy.kill('SIGKILL');
  }
}

function compared(what: string, dropped: Measured, killed: Measured): Figure[] {
  return [
    told(what, inWords(dropped)),
    sameRate(`${what} − SIGKILL`, dropped, killed),
    atMost(
      `${what}: median downtime off by`,
      100 * Math.abs(dropped.downtimeMs.p50 / killed.downtimeMs.p50 - 1),
      2.5,
      '%',
    ),
  ];
}
