import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { USUAL_GOALS } from '../../src/shared/predict/goals';
import { isCancelled } from '../../src/lab/predict/cancellation';
import { PendingPredictions } from '../../src/lab/predict/pendingPredictions';
import { calculate } from '../../src/lab/predict/predict';
import { openComparison } from '../../src/main/openComparison';
import { RangeContest } from '../../src/lab/compare/rangeContest';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { describeExperiment } from '../../src/shared/predict/description';

vi.mock('../../src/lab/predict/predict', () => ({ calculate: vi.fn() }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const experiment = experimentSchema.parse({});
const range = {
  settings: experiment.cluster,
  experiment,
  described: describeExperiment(experiment),
  earlier: [],
  isMeasured: true,
};
const PARTS = { createRun: () => expect.unreachable(), foldersOf: () => Promise.resolve([]) };

it.each([
  [true, range.settings],
  [false, undefined],
])('a design is applied if it wins the contest (%s)', async (wins, better) => {
  vi.mocked(calculate).mockResolvedValue({ risk: null, isFragile: false });
  vi.spyOn(RangeContest.prototype, 'winner', 'get').mockReturnValue(wins ? (range as never) : undefined);
  const parts = { ...PARTS, predictions: new PendingPredictions() };
  const { compare } = await openComparison([range, range], { goals: USUAL_GOALS }, parts);
  expect(await compare({ cluster: {}, signal: new AbortController().signal })).toEqual({
    summaries: [],
    better,
  });
});

it.each([
  ['Compare waits for a running prediction only briefly', 2100, () => undefined],
  ['Stop does not wait for it at all', 0, (stop) => void stop.abort()],
])('%s', async (_, afterMs, act) => {
  const predictions = new PendingPredictions();
  const endless = predictions
    .run(async (flag) => {
      while (!isCancelled(flag)) await new Promise((resolve) => setTimeout(resolve, 100));
    })
    .catch(() => undefined);
  // Both run in one thread.
  vi.mocked(calculate).mockImplementation(() => endless.then(() => ({ risk: null, isFragile: false })));
  const parts = { ...PARTS, predictions };
  const [stop, ended] = [new AbortController(), vi.fn()];
  void openComparison([range, range], { goals: USUAL_GOALS }, parts)
    .then(({ compare }) => compare({ cluster: {}, signal: stop.signal }))
    .then(ended);
  await vi.advanceTimersByTimeAsync(0);
  expect(ended).not.toHaveBeenCalled();
  act(stop);
  await vi.advanceTimersByTimeAsync(afterMs);
  expect(ended).toHaveBeenCalledWith({ summaries: [], better: undefined });
});
