import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { connectQueue } from '../../src/tools/workers/connection';
import { writeProblem } from '../../src/tools/workers/messages';
import { disconnectIfSilent } from '../../src/tools/workers/queueConnection';
import { answersKey } from '../../src/tools/workers/queueKeys';
import { runSharedSweep } from '../../src/tools/workers/shareSweep';
import { runWorker } from '../../src/tools/workers/worker';
import type { Spawner } from '../../src/lab/spawn/spawner';
import { runSweep } from '../../src/lab/sweep/runSweep';
import { SweepLog } from '../../src/lab/sweep/sweepLog';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { parseQueueAddress } from '../../src/shared/sweep/queueAddress';
import { sweepSchema, type Sweep } from '../../src/shared/sweep/sweep';
import { eventually } from '../eventually';
import { startRedis, type RedisServer } from '../redisServer';
import { needs } from '../needs';
import { bytesOf } from '../lab/sweep/bytesOf';
import { folderForTest } from '../folders';

let redis: RedisServer;
let folder: string;
/** Ends what a test has started. */
let ends: (() => Promise<void>)[] = [];

beforeAll(async () => {
  redis = await startRedis();
});
afterAll(async () => {
  await redis.stop();
});
beforeEach(() => {
  folder = folderForTest();
});
afterEach(async () => {
  await Promise.all(ends.map((end) => end()));
  ends = [];
});

const NO_NODES: Spawner = {
  fork: () => {
    throw new Error('no processes here');
  },
};
const NEVER = new AbortController().signal;

interface TestWorker {
  readonly said: string[];
  readonly leave: () => Promise<void>;
}

async function startWorker(name: string, version = '1.2.3'): Promise<TestWorker> {
  const stop = new AbortController();
  const said: string[] = [];
  const ended = runWorker({
    queue: await connectQueue(parseQueueAddress(redis.address)),
    name,
    version,
    threads: 1,
    spawner: NO_NODES,
    dataFolder: folder,
    signal: stop.signal,
    say: (text) => said.push(text),
  });
  const leave = async (): Promise<void> => {
    stop.abort();
    await ended;
  };
  ends.push(leave);
  return { said, leave };
}

function sweepOf(given: object = {}): Sweep {
  return sweepSchema.parse({
    base: { engine: 'simulation', seed: 3, concurrency: 1 },
    axes: [
      { parameter: 'electionTimeout', values: '150-160,150-300' },
      { parameter: 'latency', values: '1..9/4' },
    ],
    stop: { trials: 300 },
    ...given,
  });
}

async function share(log: SweepLog, signal = NEVER): Promise<readonly string[]> {
  const said: string[] = [];
  const queue = await connectQueue(parseQueueAddress(redis.address));
  await runSharedSweep(log, { queue, version: '1.2.3', signal, say: (text) => said.push(text) });
  return said;
}

async function bytesOnOneMachine(sweep: Sweep): Promise<Record<string, string>> {
  const log = await SweepLog.create(folder, sweep, '1.2.3');
  await runSweep(log, { spawner: NO_NODES, signal: NEVER });
  return bytesOf(log.folder);
}

describe('a sweep distributed across machines', needs('redis-server'), () => {
  it.each([
    { stop: { trials: 300 } },
    { stop: { halfWidth: 0.05, minTrials: 100, maxTrials: 2000 } },
    // At 260 ms, a leader lasts in some trials.
    { axes: [{ parameter: 'heartbeat', values: '75,100,150,200,260,5000' }] },
  ])('is byte-identical to a local sweep as workers join and leave: %j', async (given) => {
    const expected = await bytesOnOneMachine(sweepOf(given));
    const log = await SweepLog.create(folder, sweepOf(given), '1.2.3');
    const first = await startWorker('first');
    let changes = 0;
    log.onChange(() => {
      changes += 1;
      if (changes === 5) void Promise.all([first.leave(), startWorker('second'), startWorker('third')]);
    });
    await share(log);
    expect(log.progress).toMatchObject({ state: 'done', cellsDone: 6 });
    expect(await bytesOf(log.folder)).toEqual(expected);
  });

  it('can be stopped, renamed and resumed, locally or on workers', async () => {
    const expected = await bytesOnOneMachine(sweepOf());
    const worker = await startWorker('only');
    const stop = new AbortController();
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    log.onChange(() => {
      if (log.progress.trialsDone >= 100) stop.abort();
    });
    await share(log, stop.signal);
    expect(log.progress.state).toBe('stopped');
    await rename(log.folder, join(folder, 'my sweep'));
    const resumed = await SweepLog.resume(folder, 'my sweep', '1.2.3');
    await share(resumed);
    await rename(resumed.folder, log.folder);
    expect(await bytesOf(log.folder)).toEqual(expected);
    expect(worker.said[0]).toBe(`Waiting for sweeps at ${redis.address}, as only.`);
    expect(worker.said[1]).toMatch(/^Working on “sweep”, a sweep from \S+\.$/);
  });

  it('does not take its own stall for a silent queue', async () => {
    const { redis: client } = await connectQueue(parseQueueAddress(redis.address));
    await client.ping();
    await nextTurn();
    const asked = disconnectIfSilent(client);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2100);
    await asked;
    expect(await client.ping()).toBe('PONG');
    client.disconnect();
  });

  it('is refused by a full queue', async () => {
    const own = await startRedis(undefined, '--maxmemory', '1');
    ends.push(() => own.stop());
    await expect(connectQueue(parseQueueAddress(own.address))).rejects.toThrow(
      /^The queue is full .*maxmemory/,
    );
  });

  it('warns when its queue evicts keys or fills up, and loses no trials', async () => {
    const expected = await bytesOnOneMachine(sweepOf());
    const { redis: admin } = await connectQueue(parseQueueAddress(redis.address));
    const configure = (key: string, value: string) => admin.config('SET', key, value);
    ends.push(async () => {
      await Promise.all([configure('maxmemory', '0'), configure('maxmemory-policy', 'noeviction')]);
      admin.disconnect();
    });
    await configure('maxmemory-policy', 'allkeys-lru');
    const worker = await startWorker('only');
    const saying = (words: string): unknown => expect.stringContaining(words);
    await expect.poll(() => worker.said).toContainEqual(saying('set it to noeviction'));
    await configure('maxmemory-policy', 'noeviction');

    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    let filled: Promise<unknown> | undefined;
    log.onChange(() => {
      filled ??= configure('maxmemory', '1');
    });
    const said: string[] = [];
    const queue = await connectQueue(parseQueueAddress(redis.address));
    const ended = runSharedSweep(log, {
      queue,
      version: '1.2.3',
      signal: NEVER,
      say: (text) => said.push(text),
    });
    for (const lines of [said, worker.said]) {
      await expect.poll(() => lines).toContainEqual(saying('The queue is full'));
    }
    await configure('maxmemory', '0');
    await ended;
    expect(worker.said).not.toContainEqual(saying('Trials failed'));
    expect(await bytesOf(log.folder)).toEqual(expected);
  });

  it('loses no trials when its queue restarts empty', async () => {
    const expected = await bytesOnOneMachine(sweepOf());
    await startWorker('only');
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    const lose = vi.fn(async () => {
      await redis.stop();
      redis = await startRedis(redis.port);
    });
    log.onChange(() => {
      if (lose.mock.calls.length === 0 && log.progress.trialsDone >= 100) void lose();
    });
    expect(await share(log)).toEqual(
      expect.arrayContaining(['The queue cannot be reached: retrying.', 'The queue is reachable again.']),
    );
    expect(lose).toHaveBeenCalledOnce();
    expect(await bytesOf(log.folder)).toEqual(expected);
  });

  it('reports each worker’s cells and any version mismatch', async () => {
    const [other] = await Promise.all([startWorker('old', '1.2.2'), startWorker('new')]);
    const log = await SweepLog.create(folder, sweepOf({ stop: { trials: 20_000 } }), '1.2.3');
    const stop = new AbortController();
    const sharing = share(log, stop.signal);
    await expect
      .poll(() => log.machines?.find(({ name }) => name === 'new'))
      .toMatchObject({ problem: null, trials: expect.any(Number) as number });
    await expect
      .poll(() => other.said.join(' '))
      .toMatch(/^.* has Raft Lab 1\.2\.3, but this machine has 1\.2\.2:/);
    expect(log.machines?.find(({ name }) => name === 'old')).toMatchObject({ trials: 0 });
    stop.abort();
    expect((await sharing).join(' ')).toContain(
      'The worker on old has Raft Lab 1.2.2, but this machine has 1.2.3',
    );
  });

  it('ignores invalid worker responses', async () => {
    const expected = await bytesOnOneMachine(sweepOf());
    await startWorker('only');
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    const { redis: other } = await connectQueue(parseQueueAddress(redis.address));
    const sharing = share(log);
    const [run] = await eventually(async () => {
      const runs = await other.smembers('raft-lab:sweeps');
      expect(runs).not.toEqual([]);
      return runs;
    });
    const key = answersKey(run ?? '');
    const foreign = { job: 'x', machine: 'x', cell: 77, problem: 'There is no such cell.' };
    for (const junk of ['', 'junk', Buffer.alloc(4000, 255), writeProblem(foreign)])
      await other.rpush(key, junk);
    await other.set('raft-lab:workers:junk', '{"name":7}');
    await other.sadd('raft-lab:workers', 'junk');
    const said = (await sharing).join(' ');
    other.disconnect();
    expect(said).toContain('The queue contains an invalid worker response: it is truncated.');
    expect(said).toContain('The queue contains a result for another sweep, from x.');
    expect(await bytesOf(log.folder)).toEqual(expected);
  });

  it('fails cells that fail on every machine, with the reason, and finishes the rest', async () => {
    const worker = await startWorker('only');
    const real = { base: { cluster: DEFAULT_SETTINGS, concurrency: 1 }, stop: { trials: 1 } };
    const axes = [{ parameter: 'latency', values: '1' }];
    const log = await SweepLog.create(folder, sweepOf({ ...real, axes }), '1.2.3');
    await share(log);
    expect(log.cell(0)).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('no processes here') as string,
    });
    expect(worker.said.join(' ')).toContain('no processes here');
  });
});
