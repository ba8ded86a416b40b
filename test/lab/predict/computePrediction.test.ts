// @module-tag slow
import { setImmediate as nextTurn } from 'node:timers/promises';
import { mean, sampleVariance } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { calculateHere } from '../../../src/lab/predict/calculations';
import { cancel, newCancelFlag } from '../../../src/lab/predict/cancellation';
import { calculate } from '../../../src/lab/predict/predict';
import type { RunningCluster } from '../../../src/lab/predict/machineModel';
import { computePrediction, computePredictionInTurns } from '../../../src/lab/predict/computePrediction';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { describeCluster } from '../../../src/shared/predict/description';
import { serverIds } from '../../../src/shared/basics/ids';

const NO_HURRY = Infinity;

function requestFor(settings = {}, elections = 500) {
  return { cluster: describeCluster({ ...DEFAULT_SETTINGS, ...settings }), elections, seed: 1 };
}

function runningWith(latencyMs: number, measured: Partial<RunningCluster['measured']>): RunningCluster {
  return {
    settings: { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: latencyMs } },
    measured: { roundTripMs: null, persistMs: null, ...measured },
  };
}

const latency15 = { latency: { kind: 'fixed', ms: 15 } } as const;

describe('a prediction of leader crashes', () => {
  it('has both theory and simulated elections', () => {
    const { theory, simulated, assumptions } = computePrediction(
      requestFor({ ...latency15, durability: 'os' }, 2000),
      null,
      NO_HURRY,
    );
    expect(theory.splitProbability).toBeCloseTo(0.0523, 4);
    expect(theory.floorMs).toBe(150 - 75 + 60);
    expect(assumptions).toContain('equal logs');
    expect(simulated?.summary.trials).toBe(2000);
    const p = theory.splitProbability!;
    const deviation = (simulated!.summary.firstTermSplitRate.value! - p) / Math.sqrt((p * (1 - p)) / 2000);
    expect(Math.abs(deviation)).toBeLessThan(3.5);
    expect(simulated!.summary.downtimeMs.min).toBeGreaterThanOrEqual(theory.floorMs!);
  });

  it('has its downtimes in ascending order', () => {
    const { simulated } = computePrediction(requestFor(), null, NO_HURRY);
    expect(simulated!.downtimesMs).toHaveLength(500);
    expect(simulated!.downtimesMs).toEqual(simulated!.downtimesMs.toSorted((a, b) => a - b));
  });

  it('has only theory when no elections are requested', () => {
    expect(computePrediction(requestFor({}, 0), null).simulated).toBeNull();
  });

  it('is the same for the same seed', () => {
    const downtimes = (): unknown => computePrediction(requestFor(), null, NO_HURRY).simulated!.downtimesMs;
    expect(downtimes()).toEqual(downtimes());
  });

  it('simulates elections in proportion to its budget, and exceeds it for up to a hundred', () => {
    const trials = (budget) =>
      computePrediction(requestFor({}, 100_000), null, budget).simulated!.summary.trials;
    expect(trials(40_000) / trials(20_000)).toBeCloseTo(2, 1);
    expect(trials((30 * 20_000) / trials(20_000))).toBe(100);
  });

  it('omits the simulation if its budget allows too few elections', () => {
    const { simulated, assumptions, theory } = computePrediction(requestFor({}, 100_000), null, -1);
    expect(simulated).toBeNull();
    expect(assumptions.at(-1)).toBe('no simulation (too few elections finished within the limit on work: 1)');
    expect(theory.splitProbability).not.toBeNull();
  });

  it('reports a small number of elections if only those were requested', () => {
    expect(computePrediction(requestFor({}, 5), null, NO_HURRY).simulated!.summary.trials).toBe(5);
  });

  it('by default limits its work, so that a large cluster gets fewer elections', () => {
    const trials = (nodes) =>
      computePrediction(requestFor({ ...latency15, nodes }, 20_000), null).simulated!.summary.trials;
    expect(trials(5)).toBe(20_000);
    expect(trials(25)).toBeLessThan(15_000);
  });

  it('explains why nothing is simulated if no leader lasts', () => {
    const { simulated, assumptions } = computePrediction(requestFor({ heartbeatMs: 5000 }), null);
    expect(simulated).toBeNull();
    expect(assumptions.at(-1)).toMatch(/No leader lasts until the scheduled crash/);
  });

  it('abandons elections that no node can win, and counts them as capped', () => {
    const request = requestFor({ nodes: 2 }, 5);
    expect(computePrediction(request, null, NO_HURRY).simulated!.summary.capped).toBe(5);
  });
});

describe('client load', () => {
  const simulatedWith = (settings: Partial<ClusterSettings>) =>
    computePrediction(requestFor({ ...latency15, ...settings }, 400), null, NO_HURRY).simulated!;

  it.each([20, 100])('of %i commands a second lengthens downtime', (load) => {
    const { downtimeMs } = simulatedWith({ clientLoadPerSecond: load }).summary;
    expect(downtimeMs.p50).toBeGreaterThan(simulatedWith({}).summary.downtimeMs.p50! + 10);
  });

  it.each([0, 0.05])('gives the window and the terminal the same elections at a loss of %d', (loss) => {
    const request = requestFor({ ...latency15, clientLoadPerSecond: 20, loss }, 2000);
    expect(computePrediction(request, null)).toEqual(computePrediction(request, null, Infinity));
  });
});

describe.each([undefined, 'etcd'] as const)('batches of elections (system: %s)', (system) => {
  const request = requestFor({ ...latency15, heartbeatMs: 15, clientLoadPerSecond: 20, system }, 200);

  it('are independent for consecutive seeds: none repeats an election, and they vary as by chance', () => {
    const batches = Array.from(
      { length: 60 },
      (_, i) => computePrediction({ ...request, seed: i + 1 }, null, NO_HURRY).simulated!,
    );
    expect(new Set(batches.flatMap(({ downtimesMs }) => downtimesMs)).size).toBe(60 * 200);
    const splits = batches.map(({ summary }) => summary.splitVoteRate.successes);
    const dispersion = sampleVariance(splits) / (mean(splits) * (1 - mean(splits) / 200));
    // The 99% range of χ² ÷ its 59 degrees of freedom.
    expect(dispersion).toBeGreaterThan(0.59);
    expect(dispersion).toBeLessThan(1.54);
  });

  it('end with their budget', () => {
    const { simulated } = computePrediction({ ...request, elections: 5000 }, null, 5000);
    expect(simulated!.summary.trials).toBeLessThan(1000);
    expect(computePrediction(request, null, -1).simulated).toBeNull();
  });
});

describe('a prediction with a running cluster’s measured delays', () => {
  const floorWith = (running: RunningCluster | null): number =>
    computePrediction(requestFor(latency15, 0), running).theory.floorMs!;

  it('counts half the round trip as latency', () => {
    expect(floorWith(runningWith(0, { roundTripMs: 2 }))).toBeCloseTo(floorWith(null) + 4, 9);
  });

  it('subtracts the running cluster’s own link delay, whatever settings are predicted', () => {
    expect(floorWith(runningWith(15, { roundTripMs: 30.2 }))).toBeCloseTo(floorWith(null) + 0.4, 9);
    expect(floorWith(runningWith(40, { roundTripMs: 79 }))).toBe(floorWith(null));
  });

  it('has longer downtime, but no more split votes, if nodes are slow to react', () => {
    const narrow = { ...latency15, electionTimeoutMaxMs: 250 };
    const slow = { requestSpreadMs: [0.5], voteDelaySpreadMs: [20] };
    const of = (measured: Partial<RunningCluster['measured']>) =>
      computePrediction(requestFor(narrow, 2000), runningWith(15, measured), NO_HURRY);
    expect(of(slow).theory.floorMs).toBeCloseTo(of({}).theory.floorMs! + 4 * 20, 9);
    expect(of(slow).theory.splitProbability).toBe(of({}).theory.splitProbability);
    expect(of(slow).simulated!.summary.firstTermSplitRate.value).toBeLessThan(0.25);
    expect(of({ roundTripMs: 70 }).simulated!.summary.firstTermSplitRate.value).toBeGreaterThan(0.4);
  });

  it('delays candidate and voter by the disk’s write time, unless there is no disk', () => {
    const medianOn = (durability: ClusterSettings['durability'], running: RunningCluster | null): number =>
      computePrediction(requestFor({ durability }), running, NO_HURRY).simulated!.summary.downtimeMs.p50!;
    const running = runningWith(0, { persistMs: 3 });
    expect(medianOn('fsync', running)).toBeCloseTo(medianOn('fsync', runningWith(0, {})) + 6, 0);
    expect(medianOn('memory', running)).toBe(medianOn('memory', runningWith(0, {})));
  });

  it('has no more split votes from slow heartbeats on a slow link, even before votes are timed', () => {
    const running = runningWith(15, { roundTripMs: 38, requestSpreadMs: [], voteDelaySpreadMs: [] });
    expect(computePrediction(requestFor(latency15, 0), running).theory.splitProbability).toBeCloseTo(
      0.0589,
      4,
    );
    expect(floorWith(running)).toBeCloseTo(floorWith(null) + 4 * 4, 9);
  });

  it('states how many samples its delays are based on', () => {
    const assumed = (measured: Partial<RunningCluster['measured']>): string =>
      computePrediction(requestFor({}, 0), runningWith(0, measured)).assumptions.join();
    const starting = { roundTripMs: 1, persistMs: 1.5, samples: { roundTrips: 0, writes: 0, votes: 0 } };
    const settled = { ...starting, samples: { roundTrips: 300, writes: 80, votes: 24 } };
    expect(assumed({ samples: starting.samples })).toContain('no message delays from this machine');
    expect(assumed(starting)).toMatch(/heartbeats during start-up.*during start-up only/);
    expect(assumed(settled)).toMatch(/estimated from 300 heartbeats.*on 80 writes \(median 1.50 ms\)/);
    expect(assumed({ ...settled, requestSpreadMs: [1], voteDelaySpreadMs: [1] })).toContain(
      'on 24 vote messages',
    );
  });

  it('states when no durable write has been measured yet', () => {
    const assumed = (durability: ClusterSettings['durability'], running: RunningCluster | null): string =>
      computePrediction(requestFor({ durability }, 0), running).assumptions.join();
    expect(assumed('fsync', runningWith(0, {}))).toContain('instant durable writes');
    expect(assumed('fsync', runningWith(0, { persistMs: 3 }))).not.toContain('durable writes');
    expect(assumed('memory', runningWith(0, {}))).not.toContain('durable writes');
    expect(assumed('fsync', null)).not.toContain('durable writes');
  });

  it('draws each write time, as a fixed median would split every vote of a narrower range', () => {
    const narrow = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 152, heartbeatMs: 75 };
    const splitsWith = (measured: Partial<RunningCluster['measured']>): number =>
      computePrediction(requestFor(narrow, 300), runningWith(0, measured), NO_HURRY).simulated!.summary
        .splitVoteRate.value!;
    const persistSpreadMs = Array.from({ length: 100 }, (_, i) => 0.08 * (i + 0.5));
    expect(splitsWith({ persistMs: 4 })).toBe(1);
    expect(splitsWith({ persistMs: 4, persistSpreadMs })).toBeLessThan(0.9);
  });
});

describe('a cluster with absent nodes', () => {
  const without = (absent: number, elections = 5000) =>
    computePrediction(
      requestFor({ ...latency15, down: serverIds(absent) }, elections),
      runningWith(15, {}),
      NO_HURRY,
    );

  it('is predicted for the remaining voters, in theory and in simulation', () => {
    const { theory, simulated, assumptions } = without(1);
    // All three votes are needed: one other that times out within the latency is enough to split them.
    expect(theory.splitProbability).toBeCloseTo(1 - (1 - 16 / 150) ** 3, 9);
    expect(simulated!.summary.firstTermSplitRate.value).toBeCloseTo(theory.splitProbability!, 1);
    expect(assumptions[0]).toBe('3 of 5 servers left to vote');
  });

  it('is not predicted if the remaining voters cannot elect a leader, and the reason is given', () => {
    const { theory, simulated, assumptions } = without(2);
    expect([theory.splitProbability, simulated]).toEqual([null, null]);
    expect(assumptions.at(-1)).toContain('needs 4 running nodes of 5');
  });
});

it('a calculation returns its result directly when the lab runs from source', async () => {
  expect((await calculate('computePrediction', [requestFor({}, 10), null])).simulated?.summary.trials).toBe(
    10,
  );
});

describe('a prediction with a machine’s delays, in turns', () => {
  const inputs = [requestFor(latency15, 2000), runningWith(15, { persistMs: 2 })] as const;

  it('lets its thread do other work, and has the same result', async () => {
    const prediction = computePredictionInTurns(...inputs);
    expect(await Promise.race([prediction, nextTurn('other work')])).toBe('other work');
    expect(await prediction).toEqual(computePrediction(...inputs));
  });

  it('can be cancelled after its first turn', async () => {
    const flag = newCancelFlag();
    const prediction = calculateHere('computePredictionInTurns', [...inputs], flag);
    await nextTurn();
    cancel(flag);
    await expect(prediction).rejects.toThrow('cancelled');
  });
});
