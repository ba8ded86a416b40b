import { expect, it } from 'vitest';
import { computePrediction } from '../../src/lab/predict/computePrediction';
import { LivePredictions } from '../../src/service/cluster/livePredictions';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';

const request = { settings: FIRST_SETTINGS, elections: 300, seed: 1 };
const onDisk = (persistMs) => ({ settings: FIRST_SETTINGS, measured: { roundTripMs: 30, persistMs } });
const predictions = () =>
  new LivePredictions((wanted, running) => Promise.resolve(computePrediction(wanted, running, Infinity)));

it('predicts the same on every machine, and reports the machine’s delay separately', async () => {
  const [fast, slow] = await Promise.all([1, 8].map((ms) => predictions().of(request, onDisk(ms), false)));
  expect(slow.simulated.summary).toEqual(fast.simulated.summary);
  expect([fast.addedDelayMs, slow.addedDelayMs]).toEqual([0, 7]);
});

it('the window predicts with the write time that fast mode charges', async () => {
  const { simulated } = await predictions().of(request, onDisk(20), false);
  const charged = computePrediction({ ...request, persist: { kind: 'fixed', ms: 1 } }, null, Infinity);
  expect(simulated.summary).toEqual(charged.simulated.summary);
});

it('simulates nothing during a measurement, but repeats what it has simulated', async () => {
  const live = predictions();
  expect((await live.of(request, null, true)).simulated).toBeNull();
  const { simulated } = await live.of(request, null, false);
  expect((await live.of({ ...request, elections: 0 }, null, true)).simulated).toBe(simulated);
  expect(simulated.summary.trials).toBe(300);
});
