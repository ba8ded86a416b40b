// @module-tag slow
import { beforeEach, expect, it, vi } from 'vitest';
import { calculate } from '../../../src/lab/predict/predict';
import { countSweep, loadSweep } from '../../../src/lab/sweep/library';
import { runSweep } from '../../../src/lab/sweep/runSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { folderForTest } from '../../folders';

vi.mock('../../../src/lab/predict/predict', () => ({ calculate: vi.fn() }));

const stability = { risk: 'unstable', isFragile: false, survivesPauseMs: 75 } as const;
const { signal } = new AbortController();
let folder: string;
let seed = 0;
beforeEach(() => {
  folder = folderForTest();
  vi.mocked(calculate).mockReset().mockResolvedValue({ spuriousPerDay: 7, stability });
});

/** Each sweep has another seed, so that it shares no predictions with an earlier one. */
const create = (engine: string) =>
  SweepLog.create(
    folder,
    sweepSchema.parse({
      base: { engine, seed: ++seed, concurrency: 1 },
      axes: [{ parameter: 'electionTimeout', values: '150-300,150-400,150-500' }],
      stop: { trials: 120 },
    }),
    '1.2.3',
  );

it('a sweep on real nodes predicts all its cells, and one recommendation, before it starts a node', async () => {
  const fork = () => {
    throw new Error(`forked after ${vi.mocked(calculate).mock.settledResults.length} predictions`);
  };
  await expect(runSweep(await create('processes'), { spawner: { fork }, signal })).rejects.toThrow(
    'forked after 4 predictions',
  );
});

it('a stop ends the predictions of a sweep on real nodes', async () => {
  const [log, stop] = [await create('processes'), new AbortController()];
  vi.mocked(calculate).mockImplementation(() => {
    stop.abort();
    return Promise.resolve({ spuriousPerDay: 7, stability });
  });
  await runSweep(log, { spawner: { fork: () => expect.unreachable() }, signal: stop.signal });
  expect(vi.mocked(calculate).mock.calls.map(([name]) => name)).toEqual(['cellPrediction', 'advisedOnLive']);
  expect(log.progress.state).toBe('stopped');
});

it('a cell is never shown without its prediction, which loading the sweep does not repeat', async () => {
  const [log, shown] = [await create('simulation'), []];
  log.onChange((cell) => shown.push(log.cell(cell).stability?.risk));
  await runSweep(log, { spawner: { fork: () => expect.unreachable() }, signal });
  expect(new Set(shown)).toEqual(new Set(['unstable']));
  const { cells } = await loadSweep(folder, log.sweepId);
  expect(cells[2]).toMatchObject({ stability, summary: { trials: 120, calculatedSpuriousPerDay: 7 } });
  expect(calculate).toHaveBeenCalledTimes(3);
  expect((await countSweep(folder, log.sweepId)).cells[2]).not.toHaveProperty('stability');
});
