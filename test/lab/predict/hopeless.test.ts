// @module-tag slow
import { expect, it, onTestFinished } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { shownFigures } from '../../../src/lab/predict/shownFigures';
import { VirtualCluster } from '../../../src/lab/simulation/virtualCluster';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { describeCluster } from '../../../src/shared/predict/description';

const predict = (change, elections = 20_000) =>
  computePrediction({ cluster: describeCluster({ ...FIRST_SETTINGS, ...change }), elections, seed: 1 }, null);

/** Counts the Raft core's steps. A spy would keep every call. */
function countSteps() {
  const counted = { steps: 0 };
  const advance = Reflect.get(VirtualCluster.prototype, 'advance');
  VirtualCluster.prototype.advance = function () {
    counted.steps += 1;
    advance.call(this);
  };
  onTestFinished(() => {
    VirtualCluster.prototype.advance = advance;
  });
  return counted;
}

it.each([
  { nodes: 9, electionTimeoutMinMs: 25, electionTimeoutMaxMs: 28 },
  { heartbeatMs: 60_000, electionTimeoutMinMs: 1, electionTimeoutMaxMs: 2 },
])('with %j a prediction gives up early, says why, and is not repeated', (change) => {
  const counted = countSteps();
  expect(predict(change).whyNoLeader).toMatch(/^No leader lasts/);
  predict(change);
  expect(counted.steps).toBeLessThan(160_000);
});

it('where a vote outlasts the minimum timeout, the advice is to raise the timeouts', () => {
  const { whyNoLeader } = predict({ electionTimeoutMinMs: 20, electionTimeoutMaxMs: 40 });
  expect(whyNoLeader).toContain('A vote takes 32 ms: raise the timeouts');
});

it('a leader that clients keep in office is too costly to simulate, but is not called unstable', () => {
  const { simulated, whyNoLeader, theory } = predict({ heartbeatMs: 60_000, clientLoadPerSecond: 20_000 });
  expect([simulated, whyNoLeader]).toEqual([null, undefined]);
  expect(theory.splitProbability).toBeGreaterThan(0);
});

it('a light load changes little when 60 heartbeats are in flight', () => {
  const medianMs = (clientLoadPerSecond) =>
    predict({ heartbeatMs: 0.5, latency: { kind: 'fixed', ms: 30 }, clientLoadPerSecond }, 1000).simulated!
      .summary.downtimeMs.p50!;
  expect(medianMs(2) / medianMs(0)).toBeCloseTo(1, 1);
});

it('a range whose votes never arrive in time is not shown with few split votes', () => {
  const settings = { ...FIRST_SETTINGS, latency: { kind: 'fixed', ms: 60_000 } };
  expect(shownFigures(describeCluster(settings)).splitVotes).toBe(1);
});
