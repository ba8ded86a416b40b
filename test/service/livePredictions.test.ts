import { expect, it } from 'vitest';
import { computePrediction } from '../../src/lab/predict/computePrediction';
import { livePredictions } from '../../src/service/cluster/livePredictions';
import { usualSettings } from '../../src/shared/systems/measured';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { describeCluster } from '../../src/shared/predict/description';

const request = { cluster: describeCluster(FIRST_SETTINGS), elections: 300, seed: 1 };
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
  const cluster = describeCluster({ ...FIRST_SETTINGS, persist: { kind: 'fixed', ms: 1 } });
  const charged = computePrediction({ ...request, cluster }, null, Infinity);
  expect(onDisk(20).simulated!.summary).toEqual(charged.simulated!.summary);
});

it.each([undefined, 'etcd'])(
  'the live cluster’s faults apply only to as many nodes (system: %s)',
  async (system) => {
    const settings = { ...(system ? usualSettings(system) : FIRST_SETTINGS), nodes: 5 };
    const machine = { roundTripMs: 30.4, roundTripP99Ms: 32, persistMs: null };
    const { predict } = livePredictions(
      { predict: (...asked) => Promise.resolve(computePrediction(...asked)) },
      { cluster: { settings, system, machine } },
      { isMeasuring: false },
    );
    const faults = { links: [], slowDisks: [{ node: 3, delay: { kind: 'fixed', ms: 50 } }], down: [5] };
    const ask = (nodes, more) =>
      predict({ settings: { ...settings, nodes }, system, elections: 0, seed: 1, ...more });

    const { spurious, assumptions } = await ask(5, { faults });
    expect(spurious.rate).toBeNull();
    expect(assumptions.join().includes('identical servers and links, although')).toBe(system === undefined);
    const larger = await ask(7, { faults });
    expect(larger.spurious.rate).not.toBeNull();
    expect(larger).toEqual(await ask(7));
  },
);
