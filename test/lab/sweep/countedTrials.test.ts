import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { GRACE_MS } from '../../../src/lab/runs/grace';
import { loadTrials } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { RunLog } from '../../../src/lab/runs/runLog';
import { CountedTrials } from '../../../src/lab/sweep/countedTrials';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Runs a trial that takes `tookMs`, unless it is cut off first. */
const taking = (tookMs: number) => (trial: number, cutOff: AbortSignal) =>
  new Promise((resolve) => {
    const records = { trial: trialWith({ trial, downtimeMs: tookMs }), terms: [] };
    setTimeout(() => {
      resolve({ isCutOff: false, records });
    }, tookMs);
    cutOff.addEventListener('abort', () => {
      resolve({ isCutOff: true, records: null });
    });
  });

it('a stopped sweep keeps the same trials as a stopped run, and can be resumed', async () => {
  const sweep = sweepSchema.parse({
    base: {},
    axes: [{ parameter: 'electionTimeout', values: '1000-2000' }],
  });
  const sweepLog = await SweepLog.create(folder, sweep, '1.2.3');
  const counted = new CountedTrials(sweepLog);
  const experiment = sweepLog.experimentOf(0);
  const runLog = new RunLog(
    experiment,
    await RunRecorder.create(folder, experiment, { version: '1.2.3' }),
    () => {},
  );
  const stop = new AbortController();
  runLog.stopOn(stop.signal);

  // A trial starts every 500 ms. The third never ends, and the last ones end in time but start too late to count.
  const running: Promise<void>[] = [];
  for (let trial = 0; trial < 20; trial += 1) {
    const run = taking(trial === 2 ? 60_000 : 1500 + trial);
    running.push(
      counted.run(0, run, stop.signal),
      runLog.runTrial((cutOff) => run(trial, cutOff)),
    );
    await vi.advanceTimersByTimeAsync(500);
  }
  stop.abort();
  await vi.advanceTimersByTimeAsync(GRACE_MS);
  await Promise.all(running);
  await counted.close();
  await sweepLog.end('stopped', null);
  await runLog.end('stopped', null);

  const ofSweep = await loadTrials(join(sweepLog.folder, 'cells'), sweepLog.runIdOf(0));
  const downtimes = (trials) => trials.map(({ downtimeMs }) => downtimeMs);
  expect(downtimes(ofSweep)).toEqual([1500, 1501, 1503, 1504, 1505, 1506, 1507]);
  expect(downtimes(ofSweep)).toEqual(downtimes(await loadTrials(folder, runLog.runId)));
  expect(counted.unfinished).toBe(1);
  const resumed = await SweepLog.resume(folder, sweepLog.sweepId, '1.2.3');
  await resumed.close();
  expect(resumed.progress.trialsDone).toBe(7);
});
