import { expect, it, onTestFinished } from 'vitest';
import { folderForTest } from '../folders';
import { startRedis } from '../redisServer';
import { startIn } from './terminal';
import { needs } from '../needs';

it.for([
  ['gone', 'idle'],
  ['gone', 'busy'],
  ['frozen', 'busy'],
])(
  'a signal stops a worker and its sweep cleanly if Redis is %s and the worker %s',
  needs('POSIX', 'redis-server'),
  async ([fault, state]) => {
    const folder = folderForTest();
    const redis = await startRedis();
    const worker = startIn(folder, 'worker', redis.address, '--threads', '1');
    const long = ['--engine', 'simulation', '--vary', 'latency=1,2', '--trials', '1000000'];
    const sweep = state === 'busy' ? startIn(folder, 'sweep', ...long, '--on', redis.address) : null;
    onTestFinished(async () => {
      for (const command of [worker, sweep]) command?.child.kill('SIGKILL');
      await Promise.all([redis.stop(), worker.ended, sweep?.ended]);
    });
    await expect.poll(worker.out).toContain(sweep === null ? 'Waiting for sweeps' : 'Working on');

    if (fault === 'frozen') redis.freeze();
    else {
      await redis.stop();
      await expect.poll(worker.out).toContain('cannot be reached');
    }
    for (const command of [worker, sweep]) command?.child.kill('SIGTERM');

    // A command that misses the shutdown deadline has no exit code.
    expect({ ...(await worker.ended), err: worker.err() }).toEqual({ code: 0, signal: null, err: '' });
    if (sweep === null) return;
    expect(await sweep.ended).toEqual({ code: 130, signal: null });
    expect(sweep.err()).toMatch(/trials were saved\. To resume: .*\n$/);
  },
);
