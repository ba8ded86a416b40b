// @module-tag slow
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { SetAlarm } from '../../../src/lab/processes/alarmClock';
import { loadRun, loadTrials } from '../../../src/lab/runs/library';
import { loadSweep } from '../../../src/lab/sweep/library';
import { runSweep } from '../../../src/lab/sweep/runSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { traceTrial } from '../../../src/lab/replay/trialTrace';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { sweepSchema, type Sweep } from '../../../src/shared/sweep/sweep';
import type { SweepData } from '../../../src/shared/sweep/sweepData';
import { monotonicMs } from '../../../src/shared/basics/time';
import { FakeNodes } from '../fakeNodes';
import { folderForTest } from '../../folders';

/** Fake timers keep whole milliseconds: what is due in between comes with the next one. */
const setAlarm: SetAlarm = (atMs, action) => {
  const timeout = setTimeout(action, Math.ceil(atMs - monotonicMs()));
  return () => {
    clearTimeout(timeout);
  };
};

let folder: string;
let nodes: FakeNodes;
beforeEach(() => {
  folder = folderForTest();
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'hrtime', 'Date'],
  });
  nodes = new FakeNodes();
});
afterEach(() => {
  vi.useRealTimers();
});

function sweepOf(given: object = {}): Sweep {
  return sweepSchema.parse({
    base: { cluster: { ...DEFAULT_SETTINGS, durability: 'memory' }, concurrency: 1, seed: 5 },
    axes: [{ parameter: 'latency', values: '0,5' }],
    stop: { trials: 7 },
    ...given,
  });
}

/** Runs to its end while fake time passes; files take real time. */
async function run(
  sweep: Sweep,
  signal = new AbortController().signal,
  keepTraces = false,
  onEvent?: (event: { text: string }) => void,
): Promise<SweepLog> {
  const log = await SweepLog.create(folder, sweep, '1.2.3');
  const open = { yet: true };
  const settle = (): void => {
    open.yet = false;
  };
  const ended = runSweep(log, { spawner: nodes, signal, setAlarm, keepTraces, onEvent });
  ended.then(settle, settle);
  while (open.yet) {
    await vi.advanceTimersByTimeAsync(50);
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
  }
  await ended;
  return log;
}

describe('a sweep of real processes', () => {
  it('warns once of a safety violation, and names its cell', async () => {
    const elect = nodes.elect.bind(nodes);
    vi.spyOn(nodes, 'elect').mockImplementation((id) => {
      elect(id);
      if (nodes.term !== 3) return;
      const rival = nodes.members.find((node) => node !== nodes.leader);
      rival.report({}, [
        { type: 'roleChanged', role: 'leader', term: 3, reason: 'electionWon' },
        { type: 'roleChanged', role: 'follower', term: 3, reason: 'higherTerm' },
      ]);
    });
    const told: string[] = [];
    await run(sweepOf(), undefined, false, ({ text }) => told.push(text));
    expect(told.filter((text) => text.startsWith('Safety'))).toEqual([
      expect.stringMatching(
        /^Safety violated: . and . both became leader of term 3.* It occurred in cell \d\.$/,
      ),
    ]);
  });

  it('retunes one cluster from cell to cell, and gives every cell its trials', async () => {
    const log = await run(sweepOf());
    expect(log.progress).toMatchObject({ state: 'done', cellsDone: 2, trialsDone: 14 });
    expect(nodes.forked.map(({ config }) => config?.servers.length)).toContain(5);
    const tuned = nodes.sent.filter(({ to, message }) => to === 1 && message.type === 'links');
    expect(tuned.length).toBeGreaterThanOrEqual(3);
    const { experiment } = await loadRun(join(log.folder, 'cells'), 'cell-0001');
    const trials = await loadTrials(join(log.folder, 'cells'), 'cell-0001');
    expect(trials.map(({ trial }) => trial)).toEqual([0, 1, 2, 3, 4, 5, 6]);
    expect(trials.every(({ engine, latency }) => engine === 'processes' && latency === '5')).toBe(true);
    expect(experiment.cluster.latency).toEqual({ kind: 'fixed', ms: 5 });
    expect(await readdir(log.folder)).not.toContain('nodes');
  });

  it('gives the nodes each cell’s latency, even if the descriptions are the same', async () => {
    await run(
      sweepOf({
        axes: [{ parameter: 'latency', values: ['empirical:1/2/3', 'empirical:1/2/9'] }],
        stop: { trials: 1 },
      }),
    );
    const delays = nodes.sent.flatMap(({ message }) =>
      message.type === 'links' ? message.links.map(({ delay }) => delay) : [],
    );
    expect(delays).toContainEqual({ kind: 'empirical', samplesMs: [1, 2, 9] });
  });

  it('keeps a timeline of every trial if asked to, and none otherwise', async () => {
    const log = await run(sweepOf(), undefined, true);
    const folders = { runs: folder, sweeps: folder };
    for (const [cell, trial] of [0, 1].flatMap((cell) => [0, 4, 5, 6].map((trial) => [cell, trial]))) {
      const trace = await traceTrial(folders, { sweepId: log.sweepId, cell: cell!, trial: trial! });
      expect(trace.record).toMatchObject({ trial, latency: cell === 0 ? '0' : '5' });
      expect(trace.disturbances.map(({ effect }) => effect)).toContain('down');
    }
    const without = await run(sweepOf());
    await expect(traceTrial(folders, { sweepId: without.sweepId, cell: 0, trial: 0 })).rejects.toThrow(
      /No timeline was saved/,
    );
  });

  it('calculates spurious elections with the stalls that its leaders measured, also after loading or resuming', async () => {
    const sweep = sweepOf({ stop: { trials: 40 } });
    const calm = await run(sweep);
    const stalling = setInterval(() => {
      nodes.leader?.report({}, [
        { type: 'timerFired', timer: 'heartbeat', deadlineMs: monotonicMs() - 400, lateMs: 400 },
      ]);
    }, 500);
    const stalled = await run(sweep);
    clearInterval(stalling);
    const resumed = await SweepLog.resume(folder, stalled.sweepId, '1.2.3');
    await resumed.close();
    const ratesOf = ({ cells }: SweepData) => cells.map(({ summary }) => summary.calculatedSpuriousPerDay!);
    expect(Math.max(...ratesOf(calm.data))).toBeLessThan(1);
    expect(Math.min(...ratesOf(stalled.data))).toBeGreaterThan(10_000);
    expect(stalled.cell(0).summary.stallsObservedMs).toBeGreaterThan(0);
    expect(ratesOf(await loadSweep(folder, stalled.sweepId))).toEqual(ratesOf(stalled.data));
    expect(ratesOf(resumed.data)).toEqual(ratesOf(stalled.data));
  });

  it('starts another cluster where the number of nodes differs', async () => {
    const log = await run(sweepOf({ axes: [{ parameter: 'nodes', values: '3,5' }], stop: { trials: 2 } }));
    expect(log.progress).toMatchObject({ state: 'done', trialsDone: 4 });
    const sizes = new Set(nodes.forked.map(({ config }) => config?.servers.length));
    expect(sizes).toEqual(new Set([3, 5]));
    expect(nodes.forked.every(({ gone }) => gone)).toBe(true);
  });

  it('finishes the running trial and leaves no process behind when stopped', async () => {
    const stop = new AbortController();
    let signals = 0;
    const push = nodes.signals.push.bind(nodes.signals);
    nodes.signals.push = (...sent) => {
      signals += 1;
      if (signals === 4) stop.abort();
      return push(...sent);
    };
    const log = await run(sweepOf(), stop.signal);
    expect(log.progress).toMatchObject({ state: 'stopped', trialsDone: 4 });
    expect(nodes.forked.every(({ gone }) => gone)).toBe(true);
    const resumed = await SweepLog.resume(folder, log.sweepId, '1.2.3');
    expect(resumed.progress).toMatchObject({ trialsDone: 4, trialsTotal: 14 });
  });

  it('counts a split vote that outlasts the stop as a capped trial', async () => {
    const stop = new AbortController();
    nodes.signals.push = () => {
      if (stop.signal.aborted) return 0;
      stop.abort();
      nodes.electing = false;
      const term = nodes.term + 1;
      setTimeout(() => {
        for (const node of nodes.members) {
          node.report({ role: 'candidate', currentTerm: term, leader: null }, [
            { type: 'roleChanged', role: 'candidate', term, reason: 'electionTimeout' },
          ]);
        }
      }, 150);
      return 0;
    };
    const log = await run(sweepOf({ axes: [{ parameter: 'latency', values: '0' }] }), stop.signal);
    expect(log.cell(0).summary).toMatchObject({ trials: 1, capped: 1, splitVoteRate: { successes: 1 } });
  });

  it('marks a cell that elects no leader as failed, and continues with the others', async () => {
    const elect = nodes.elect.bind(nodes);
    // With the first cell's latency nobody is ever elected.
    nodes.elect = (id) => {
      const delays = nodes.sent.findLast(
        ({ message }) => message.type === 'links' || message.type === 'start',
      );
      if (!JSON.stringify(delays).includes('"ms":0')) elect(id);
    };
    const log = await run(sweepOf({ stop: { trials: 1 } }));
    expect(log.progress).toMatchObject({ state: 'done', cellsDone: 2, trialsDone: 1 });
    expect(log.cell(0)).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('did not stabilise') as string,
    });
    expect(log.cell(1)).toMatchObject({ state: 'done', problem: null });
  });
});
