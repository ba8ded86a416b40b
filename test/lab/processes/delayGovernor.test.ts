import { describe, expect, it } from 'vitest';
import { allowanceMs, DelayGovernor } from '../../../src/lab/processes/delayGovernor';
import { hostingFor } from '../../../src/lab/processes/hosting';
import { TrialNumbers } from '../../../src/lab/processes/trialNumbers';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { rateWithDelay } from '../../../src/shared/predict/addedDelay';

const fast = (cluster: string, more = '') =>
  parseExperiment(`fast: true\ncluster: { ${cluster} }\n${more}`, 'test');
const EXPERIMENT = fast('latency: 15, durability: fsync');

/** Runs trials on a machine whose added delay is 1 ms, plus 0.1 ms for each cluster beyond its capacity. */
function run(governor: DelayGovernor, capacity: number, trials = 3000) {
  return Array.from({ length: trials }, () => {
    const addedDelayMs = 1 + Math.max(0, governor.clusters - capacity) / 10;
    return governor.observe({ addedDelayMs, maxTimerLateMs: 0 }, EXPERIMENT) ?? [];
  }).flat();
}

describe('the number of hosted clusters', () => {
  it('follows the capacity of the machine up and down', () => {
    const governor = new DelayGovernor([EXPERIMENT], 15, () => 0.1);
    for (const capacity of [60, 10, 100]) {
      expect(run(governor, capacity)).toEqual([]);
      expect(governor.clusters).toBeGreaterThan(0.7 * capacity);
      expect(governor.clusters).toBeLessThan(1.6 * capacity + 5);
    }
  });

  it('halves if no cluster stabilises, although no trial ends then', () => {
    const governor = new DelayGovernor([EXPERIMENT], 15, () => 0.1);
    run(governor, 100);
    const { clusters } = governor;
    for (let cluster = 0; cluster < clusters; cluster++) governor.observeStuck();
    expect(Math.abs(governor.clusters - clusters / 2)).toBeLessThanOrEqual(1);
  });

  it('stops growing before the lab is saturated, and falls when it is', () => {
    let capacity = 100;
    const governor = new DelayGovernor([EXPERIMENT], 15, () => Math.min(1, governor.clusters / capacity));
    run(governor, Infinity);
    expect(governor.clusters).toBe(62);
    capacity = 50;
    run(governor, Infinity);
    expect(governor.clusters).toBe(40);
  });

  it('does not grow after one calm round of a busy lab', () => {
    let rounds = 0;
    const governor = new DelayGovernor([EXPERIMENT], 15, () => (++rounds % 3 === 0 ? 0.4 : 0.7));
    run(governor, Infinity);
    expect(rounds).toBeGreaterThan(3);
    expect(governor.clusters).toBe(12);
  });

  it.each([
    [150, 75, 256],
    [10_000, 75, 113],
    [10_000, 1000, 256],
    [10_000, 1, 2],
  ])(
    'with a minimum of %i ms and a heartbeat of %i ms, is at most %i on a calm machine',
    (minMs, heartbeatMs, most) => {
      const timing = `electionTimeoutMinMs: ${minMs}, electionTimeoutMaxMs: ${2 * minMs}, heartbeatMs: ${heartbeatMs}`;
      const governor = new DelayGovernor([fast(timing)], 15, () => 0.1);
      run(governor, Infinity);
      expect(governor.clusters).toBe(most);
    },
  );

  it.each([
    [20, 256],
    [2, 422],
    [0.1, 448],
  ])('with %d commands per second, for which trials wait, is at most %i', (load, most) => {
    const governor = new DelayGovernor([fast(`latency: 0.3, clientLoadPerSecond: ${load}`)], 15, () => 0.1);
    run(governor, Infinity);
    expect(governor.clusters).toBe(most);
  });

  it('starts low with flushes, little latency or large clusters', () => {
    const first = (cluster: string, absorbedMs = 15) =>
      new DelayGovernor([fast(cluster)], absorbedMs, () => 0).clusters;
    expect([first(''), first('durability: fsync'), first('', 1), first('nodes: 9')]).toEqual([24, 12, 12, 7]);
  });

  it('falls to one on a machine that is always late, and the user is told once', () => {
    const governor = new DelayGovernor([EXPERIMENT], 15, () => 0.1);
    expect(run(governor, -50)).toEqual([expect.stringMatching(/trials are slow/)]);
    expect(governor.clusters).toBe(1);
  });

  it('stays at one with closed-loop clients, and starts at one with a heavy load', () => {
    const closed = new DelayGovernor([fast('latency: 15, clients: 5')], 15, () => 0.1);
    expect(run(closed, 100)).toEqual([expect.stringMatching(/^Only 1 cluster can/)]);
    expect(closed.clusters).toBe(1);
    expect(new DelayGovernor([fast('clientLoadPerSecond: 500')], 15, () => 0.1).clusters).toBe(1);
  });

  it('falls when one trial in five waits, however quick the writes of the others are', () => {
    const experiment = fast('nodes: 3, electionTimeout: 50-250, latency: 5, durability: fsync');
    const governor = new DelayGovernor([experiment], 5, () => 0.1);
    for (let trial = 0; trial < 100; trial += 1)
      governor.observe({ addedDelayMs: trial % 5 === 0 ? 7 : 0.5, maxTimerLateMs: 0 }, experiment);
    expect(governor.clusters).toBeLessThan(8);
  });

  it('falls when timers approach what the links absorb, before any delay is added', () => {
    const governor = new DelayGovernor([EXPERIMENT], 15, () => 0.1);
    for (let trial = 0; trial < 100; trial += 1)
      governor.observe({ addedDelayMs: 1, maxTimerLateMs: 14 }, EXPERIMENT);
    expect(governor.clusters).toBeLessThan(8);
  });
});

it.each(['latency: 15', 'latency: 15, nodes: 3', 'latency: 15, electionTimeout: 150-600', 'latency: 0'])(
  'the allowed delay adds at most half a point, and 8%% of a rate that is not tiny: %s',
  (cluster) => {
    const experiment = fast(cluster);
    const idealRate = rateWithDelay(experiment, 0);
    const added = rateWithDelay(experiment, allowanceMs(experiment)) - idealRate;
    expect(added).toBeGreaterThan(0);
    expect(added).toBeLessThanOrEqual(Math.min(0.005, Math.max(0.0002, 0.08 * idealRate)));
  },
);

it.each([
  ['latency: 15', '', 16],
  ['latency: 15, durability: fsync', '', 15],
  ['latency: 15, preVote: true', '', 15],
  ['latency: 1', 'environment: { persist: 10 }', 2],
  ['latency: 15', 'conditions: { slowDisks: [{ node: 1, delay: 0 }] }', 15],
  ['latency: "uniform:2:30"', '', 3.28],
  ['latency: 15', 'conditions: { links: [{ from: 1, to: 2, delay: 3 }] }', 4],
])('hosts absorb the fastest link and the write before a vote: %s %s', (cluster, more, absorbedMs) => {
  expect(hostingFor([fast(cluster, more)]).absorbedMs).toBeCloseTo(absorbedMs);
});

it('the most demanding experiment decides what shared hosts absorb', () => {
  expect(hostingFor([EXPERIMENT, fast('latency: 4')]).absorbedMs).toBe(5);
  expect(hostingFor([fast('latency: 0')])).toEqual({ absorbedMs: 0, slackMs: 0, batchMs: 50 });
});

it('a cluster waits for the trials in progress before it decides that a run is precise enough', async () => {
  let isEnough = false;
  const numbers = new TrialNumbers(10, () => isEnough);
  let finish = () => undefined as unknown;
  const slow = numbers.withNext(() => new Promise((resolve) => (finish = resolve)));
  isEnough = true;
  const ran: number[] = [];
  const waiting = numbers.withNext((trial) => Promise.resolve(void ran.push(trial)));
  isEnough = false;
  finish();
  expect([await slow, await waiting, ran]).toEqual([true, true, [1]]);
  isEnough = true;
  expect(await numbers.withNext(() => Promise.reject(new Error('not wanted')))).toBe(false);
});
