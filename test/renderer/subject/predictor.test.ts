import { expect, it } from 'vitest';
import { NO_FAULTS, setupKey, type Setup } from '../../../src/renderer/state/cluster/setup';
import { downtimeAt, isNarrow, pooled, type Estimate } from '../../../src/renderer/state/subject/estimate';
import { Predictor } from '../../../src/renderer/state/subject/predictor';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import type { PredictRequest } from '../../../src/shared/predict/prediction';
import { fakePrediction } from '../fakeLab';

const upTo = (electionTimeoutMaxMs: number): Setup => ({
  settings: { ...FIRST_SETTINGS, electionTimeoutMaxMs },
  system: undefined,
  own: NO_FAULTS,
});
const idle = () => new Promise((resolve) => setImmediate(resolve));

/** @param perBatch how many elections the lab has time for @param tookMs the lab's time for a batch */
function setUp(perBatch: number, tookMs = 1) {
  const lab = { asked: [] as PredictRequest[], errors: [] as unknown[], failing: false };
  /** How many batches had been requested at each report. */
  const reports: number[] = [];
  let estimates: ReadonlyMap<string, Estimate> = new Map();
  const predictor = new Predictor({
    ask: (request) => {
      lab.asked.push(request);
      if (lab.failing) return Promise.reject(new Error('no thread'));
      const batch = fakePrediction({ ...request, elections: Math.min(perBatch, request.elections) }, true);
      return Promise.resolve({ ...batch, simulated: batch.simulated && { ...batch.simulated, tookMs } });
    },
    onEstimates: (fresh) => {
      estimates = fresh;
      reports.push(lab.asked.length);
    },
    onError: (error) => lab.errors.push(error),
  });
  const want = (maxMs: number, others: number[] = [], simulate = true) => {
    predictor.want({ setups: [maxMs, ...others].map(upTo), simulate });
  };
  return { lab, predictor, reports, want, at: (maxMs: number) => estimates.get(setupKey(upTo(maxMs))) };
}

it.each([101, 2500])(
  'with %i elections per batch, the predictor refines with new seeds until ±0.5 points',
  async (n) => {
    const { lab, want, at } = setUp(n);
    want(300);
    await idle();
    expect(isNarrow(at(300)!.splitVotes)).toBe(true);
    expect(at(300)!.splitVotes.n).toBe(n * lab.asked.length);
    expect(at(300)!.splitVotes.n).toBeLessThan(7700 + n);
    expect(new Set(lab.asked.map(({ seed }) => seed)).size).toBe(lab.asked.length);
  },
);

it('the predictor skips settings that the slider passed, and refines the wanted ones in turn', async () => {
  const { lab, want } = setUp(2500);
  for (const maxMs of [270, 280, 290, 300]) want(maxMs, [310]);
  await idle();
  const asked = lab.asked.map(({ settings }) => settings.electionTimeoutMaxMs);
  expect(asked.slice(0, 5)).toEqual([270, 300, 310, 300, 310]);
});

it('the predictor requests only formulas during a measurement', async () => {
  const { lab, want } = setUp(2500);
  want(300, [200], false);
  await idle();
  expect(lab.asked.map(({ elections }) => elections)).toEqual([0, 0]);
});

it('the predictor refines a low rate until it can be compared with a target', async () => {
  const { want, at } = setUp(2500);
  want(900);
  await idle();
  expect(at(900)!.splitVotes.n).toBe(25_000);
});

it.each([
  [1, [1, 10]],
  [20, [1, 4, 7, 10]],
  [100, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]],
])('with %i ms per batch, the predictor reports after the batches %j', async (tookMs, expected) => {
  const { reports, want } = setUp(2500, tookMs);
  want(900);
  await idle();
  expect(reports).toEqual(expected);
});

it('the predictor gives up on settings that cannot be simulated', async () => {
  const { lab, want } = setUp(0);
  want(300);
  await idle();
  expect(lab.asked).toHaveLength(3);
});

it('new stall measurements update the predicted spurious elections but keep the simulations', async () => {
  const { lab, predictor, want, at } = setUp(2500);
  want(250);
  await idle();
  want(300);
  await idle();
  const before = at(300)!;
  lab.asked.length = 0;
  predictor.machineChanged();
  await idle();
  expect(at(300)!.spurious).not.toBe(before.spurious);
  expect(at(300)!.splitVotes).toEqual(before.splitVotes);
  want(250);
  await idle();
  expect(lab.asked.map(({ settings, elections }) => [settings.electionTimeoutMaxMs, elections])).toEqual([
    [300, 0],
    [250, 0],
  ]);
});

it('the predictor reports a failure once, and recovers on the next request', async () => {
  const { lab, want, at } = setUp(2500);
  lab.failing = true;
  want(300);
  await idle();
  expect(lab.errors).toHaveLength(1);
  lab.failing = false;
  want(300);
  await idle();
  expect(at(300)!.splitVotes.n).toBeGreaterThan(0);
});

it('predicted quantiles pool all batches, with capped elections as the longest', () => {
  const base = fakePrediction({ settings: FIRST_SETTINGS, elections: 100, seed: 1 }, true);
  const batch = (fromMs: number, length: number) => ({
    ...base,
    simulated: { ...base.simulated!, downtimesMs: Array.from({ length }, (_, i) => fromMs + i) },
  });
  const both = pooled(pooled(null, batch(101, 90)), batch(1, 100));
  expect([downtimeAt(both, 0.5), downtimeAt(both, 0.99)]).toEqual([100.5, null]);
});
