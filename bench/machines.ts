import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasRedis } from '../scripts/lib/redis.mjs';
import { connectQueue } from '../src/tools/workers/connection';
import { runSharedSweep } from '../src/tools/workers/shareSweep';
import { SweepLog } from '../src/lab/sweep/sweepLog';
import { DEFAULT_SETTINGS } from '../src/shared/cluster/settings';
import { parseQueueAddress } from '../src/shared/sweep/queueAddress';
import { sweepSchema, type Sweep } from '../src/shared/sweep/sweep';
import { VERSION } from '../src/service/version';
import { startRedis } from '../test/redisServer';
import { atLeast, told, type Figure } from './figure';
import { ROOT } from './lab';

/** Some 15 s of work for one core, in trials that take milliseconds each: quick ones need no second machine. */
const LONG = sweepSchema.parse({
  base: {
    engine: 'simulation',
    kind: 'workload',
    cluster: { ...DEFAULT_SETTINGS, clientLoadPerSecond: 100 },
  },
  axes: [{ parameter: 'latency', values: '1..8/1' }],
  stop: { trials: 150 },
});
/** The quickest trials that there are: what is left is the queue, and writing down. */
const SHORT = sweepSchema.parse({
  base: { engine: 'simulation' },
  axes: [{ parameter: 'latency', values: '1..8/1' }],
  stop: { trials: 10_000 },
});

interface Cost {
  readonly trials: number;
  readonly seconds: number;
  /** Processor time of this process, which has the sweep. */
  readonly ownSeconds: number;
}

/** The fastest time counts, as other work on a machine only slows it down. */
const TIMES = 2;

/** A queue for one worker and another for two, each worker a process with one thread, so that they can take turns. */
export async function machines(): Promise<Figure[]> {
  if (!hasRedis()) return [told('a shared sweep', 'no redis-server here')];
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const alone = await startQueue(1);
  const both = await startQueue(2);
  try {
    // So that all programs are loaded and compiled, too.
    await share(folder, alone.address, SHORT);
    const short = await share(folder, both.address, SHORT);
    const seconds: { readonly alone: number; readonly both: number }[] = [];
    for (let time = 0; time < TIMES; time += 1) {
      const { seconds: one } = await share(folder, alone.address, LONG);
      const { seconds: two } = await share(folder, both.address, LONG);
      seconds.push({ alone: one, both: two });
    }
    const fastest = (which: 'alone' | 'both'): number => Math.min(...seconds.map((each) => each[which]));
    return [
      atLeast(
        'a shared sweep: two workers ÷ one, on two cores',
        fastest('alone') / fastest('both'),
        1.8,
        '×',
      ),
      told(
        'a shared sweep: processor time of its own machine a trial',
        `${((short.ownSeconds / short.trials) * 1e6).toFixed(1)} µs`,
      ),
    ];
  } finally {
    await alone.stop();
    await both.stop();
    await rm(folder, { recursive: true });
  }
}

async function startQueue(
  workers: number,
): Promise<{ readonly address: string; readonly stop: () => Promise<void> }> {
  const redis = await startRedis();
  const started = await Promise.all(
    Array.from({ length: workers }, (_, i) => startWorker(redis.address, `worker-${i + 1}`)),
  );
  return {
    address: redis.address,
    stop: async () => {
      await Promise.all(started.map((worker) => worker.end()));
      await redis.stop();
    },
  };
}

async function startWorker(address: string, name: string): Promise<{ end: () => Promise<void> }> {
  const words = [`${ROOT}out/main/cli.js`, 'worker', address, '--name', name, '--threads', '1'];
  const worker = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(worker, 'exit');
  await once(worker.stdout, 'data');
  return {
    end: async () => {
      worker.kill('SIGINT');
      await ended;
    },
  };
}

async function share(folder: string, address: string, sweep: Sweep): Promise<Cost> {
  const log = await SweepLog.create(folder, sweep, 'bench');
  const queue = await connectQueue(parseQueueAddress(address));
  const startedMs = performance.now();
  const before = process.cpuUsage();
  await runSharedSweep(log, { queue, version: VERSION, signal: new AbortController().signal });
  const { user, system } = process.cpuUsage(before);
  return {
    trials: log.progress.trialsDone,
    seconds: (performance.now() - startedMs) / 1000,
    ownSeconds: (user + system) / 1e6,
  };
}
