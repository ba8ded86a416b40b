import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';

const resultSchema = z.object({
  trials: z.number(),
  clean: z.number(),
  splitVoteRate: z.object({ value: z.number() }),
  downtimeMs: z.object({ p50: z.number() }),
  addedDelay: z.object({ meanMs: z.number() }).optional(),
  runFolder: z.string(),
});

export type Measured = z.infer<typeof resultSchema> & {
  /** From the command's start to its end. */
  readonly seconds: number;
  /** The most that the lab and its processes had resident together; null except on Linux. */
  readonly peakMb: number | null;
};

/** Runs `raft-lab measure` of the project in `root`. @param flags separated by spaces */
export async function measureCommand(root: string, flags: string, runsFolder: string): Promise<Measured> {
  const words = [
    join(root, 'out/main/cli.js'),
    'measure',
    ...flags.split(' '),
    '--json',
    '--out',
    runsFolder,
  ];
  const startedMs = performance.now();
  const running = promisify(execFile)(process.execPath, words);
  let peakMb: number | null = null;
  const sampling = setInterval(() => {
    residentMb(running.child.pid ?? 0).then(
      (mb) => (peakMb = Math.max(peakMb ?? 0, mb)),
      () => undefined,
    );
  }, 5000);
  try {
    const { stdout } = await running;
    return {
      ...resultSchema.parse(JSON.parse(stdout)),
      seconds: (performance.now() - startedMs) / 1000,
      peakMb,
    };
  } finally {
    clearInterval(sampling);
  }
}

/** Of a process and its descendants. */
async function residentMb(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8');
  let mb = Number(/VmRSS:\s*(\d+)/.exec(status)?.[1] ?? 0) / 1024;
  for (const task of await readdir(`/proc/${pid}/task`)) {
    const children = await readFile(`/proc/${pid}/task/${task}/children`, 'utf8');
    for (const child of children.split(' ').filter(Boolean)) mb += await residentMb(Number(child));
  }
  return mb;
}
