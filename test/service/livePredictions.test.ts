import { expect, it } from 'vitest';
import { computePrediction } from '../../src/lab/predict/computePrediction';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';

const request = { settings: FIRST_SETTINGS, elections: 300, seed: 1 };
const onDisk = (persistMs) =>
  computePrediction(
    request,
    { settings: FIRST_SETTINGS, measured: { roundTripMs: 30, persistMs }, separatesMachine: true },
    Infinity,
  );

it('the window predicts the same on every machine, and reports the machine’s delay separately', () => {
  const [fast, slow] = [onDisk(1), onDisk(8)];
  expect(slow.simulated!.summary).toEqual(fast.simulated!.summary);
  expect([fast.addedDelayMs, slow.addedDelayMs]).toEqual([0, 7]);
});

it('the window predicts with the write time that fast mode charges', () => {
  const charged = computePrediction({ ...request, persist: { kind: 'fixed', ms: 1 } }, null, Infinity);
  expect(onDisk(20).simulated!.summary).toEqual(charged.simulated!.summary);
});
