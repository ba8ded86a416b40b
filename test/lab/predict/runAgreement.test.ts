// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { agreementOfRun, type ComparableRun } from '../../../src/lab/predict/runAgreement';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { experimentSchema, type Experiment } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { adviceOnDifference } from '../../../src/shared/predict/agreement';
import { withFast } from '../../../src/shared/experiment/chargedWrites';
import { PREDICTED_ELECTIONS } from '../../../src/shared/predict/prediction';
import { describeCluster } from '../../../src/shared/predict/description';
import { CAPPED, trialWith } from '../trial/trials';

const settings = { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: 15 } } as const;
const IN_MEMORY = { ...settings, durability: 'memory' } as const;
const MACHINE = { roundTripMs: 30.4, persistMs: 2 };

/** Trials that are simulated on a machine with those delays, and said to come from real nodes. */
function runOf(
  trials: number,
  wanted: Partial<Experiment['environment']> = {},
  conditions: Partial<Experiment['conditions']> = {},
): ComparableRun {
  const experiment = experimentSchema.parse({
    engine: 'simulation',
    cluster: settings,
    environment: { ownLatency: { kind: 'fixed', ms: 0.2 }, persist: { kind: 'fixed', ms: 2 }, ...wanted },
    conditions,
    trials,
    seed: 77,
  });
  return {
    experiment: experimentSchema.parse({ cluster: settings, conditions, trials }),
    trials: Array.from(simulateTrials({ experiment }), ({ trial }) => trial),
    summary: { machine: MACHINE },
  };
}

const agreement = (run: ComparableRun) =>
  agreementOfRun(run, (request, running) =>
    computePrediction({ ...request, elections: 2000 }, running, Infinity),
  );

describe('a run compared with its prediction', () => {
  it('agrees with the same core on the same machine, in downtimes and in split votes', async () => {
    const compared = await agreement(runOf(1000));
    expect(compared!.all.downtimeInWords).toMatch(/^agrees: p50 /);
    expect(compared!.all.ks!.distance).toBeLessThan(compared!.all.ks!.limit);
    // Both rates are of samples: three standard deviations of their difference.
    const { measured, predicted } = compared!.all.splitVoteRate;
    expect(Math.abs(measured.value! - predicted!)).toBeLessThan(0.035);
    expect(adviceOnDifference(compared!)).toBeNull();
    expect(compared!.machine).toEqual(MACHINE);
    expect(compared!.predicted.elections).toBe(2000);
    expect(compared!.predicted.downtimesMs).toHaveLength(1000);
    expect(compared!.predicted.downtimesMs).toEqual(
      compared!.predicted.downtimesMs.toSorted((a, b) => a - b),
    );
  });

  it('has the same prediction on a busy machine, and after other predictions', async () => {
    const run = runOf(20);
    const first = await agreementOfRun(run, computePrediction);
    await agreement({ ...run, summary: null });
    let nowMs = 0;
    const now = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 20));
    const again = await agreementOfRun(run, computePrediction);
    now.mockRestore();
    expect(again).toEqual(first);
    expect(again!.withMachine.elections).toBe(10_000);
  });

  it.each([
    ['real flushes', { cluster: settings }, settings, []],
    ['fast mode', withFast(experimentSchema.parse({ cluster: settings }), true), settings, []],
    ['no disk', { cluster: IN_MEMORY }, IN_MEMORY, []],
    ['a node down', { cluster: settings, conditions: { down: [5] } }, settings, [5]],
  ])('shows Live’s prediction for a run with %s, however slow its machine', async (_, given, live, down) => {
    const run = { ...runOf(5, {}, { down }), experiment: experimentSchema.parse(given) };
    const machine = { roundTripMs: 40, persistMs: 8 };
    const { predicted, withMachine } = (await agreementOfRun(
      { ...run, summary: { machine } },
      (request, running, budget) =>
        computePrediction(budget ? { ...request, elections: 1000 } : request, running, budget),
    ))!;
    const onLive = computePrediction(
      { cluster: describeCluster({ ...live, down }), elections: PREDICTED_ELECTIONS, seed: 1 },
      { settings: live, measured: MACHINE, separatesMachine: true },
    ).simulated!.summary;
    expect(predicted).toMatchObject({
      elections: onLive.trials,
      splitVoteRate: onLive.splitVoteRate.value,
      downtimeMs: onLive.downtimeMs,
    });
    expect(withMachine.splitVoteRate).toBeGreaterThan(predicted.splitVoteRate!);
  });

  it('predicts with a run’s own write time and loss bursts', async () => {
    const rateWith = async (environment) =>
      (await agreement({
        ...runOf(5),
        experiment: experimentSchema.parse({ cluster: settings, environment }),
      }))!.predicted;
    const usual = await rateWith({});
    const slowDisk = await rateWith({ persist: { kind: 'fixed', ms: 15 } });
    expect(slowDisk.splitVoteRate).toBeGreaterThan(2 * usual.splitVoteRate!);
    const bursty = await rateWith({ lossBursts: { meanGapMs: 200, meanLengthMs: 50, loss: 1 } });
    expect(bursty.downtimeMs.p99).toBeGreaterThan(1.2 * usual.downtimeMs.p99!);
  });

  it('differs when the disk was slower than it was measured to be', async () => {
    const compared = await agreement(runOf(1000, { persist: { kind: 'fixed', ms: 12 } }));
    expect(compared!.all.downtimeInWords).toMatch(/^differs, slower than the model: p50 /);
    expect(adviceOnDifference(compared!)).toMatch(/^For this machine, use the measured figures/);
  });

  it('is compared separately for its clean trials', async () => {
    const run = runOf(200);
    const trials = run.trials.map((trial, i) =>
      i < 50 ? { ...trial, clean: false, downtimeMs: 900 } : trial,
    );
    const compared = await agreement({ ...run, trials });
    expect([compared!.all.verdict, compared!.all.trials]).toEqual(['differs', 200]);
    expect([compared!.clean.verdict, compared!.clean.trials]).toEqual(['agrees', 150]);
    expect(adviceOnDifference(compared!)).toMatch(/^The clean trials agree with the model/);
  });

  it('asks for as many simulated elections as the run has trials, and at least 10,000', async () => {
    const run = runOf(1);
    const asked: number[] = [];
    for (const length of [100, 30_000]) {
      await agreementOfRun({ ...run, trials: Array.from({ length }, () => run.trials[0]!) }, (request) => {
        asked.push(request.elections);
        return computePrediction({ ...request, elections: 0 }, null);
      });
    }
    expect(asked).toEqual([10_000, 30_000]);
  });

  it('counts capped trials as longer than everything', async () => {
    const run = runOf(30);
    const compared = await agreement({
      ...run,
      trials: [...run.trials, ...Array.from({ length: 30 }, () => trialWith(CAPPED))],
    });
    expect(compared!.all.trials).toBe(60);
    expect(compared!.all.ks!.distance).toBeGreaterThan(0.45);
  });

  it('is not compared when it was simulated itself, or has no trials', async () => {
    const run = runOf(5);
    expect(await agreement({ ...run, trials: [] })).toBeNull();
    const experiment = experimentSchema.parse({ engine: 'simulation' });
    expect(await agreement({ ...run, experiment })).toBeNull();
  });

  it('is not compared when it was anything but leader crashes under the usual conditions', async () => {
    const run = runOf(5);
    const others = [
      { kind: 'cold-start' },
      { conditions: { synchronisedHeartbeat: false } },
      { conditions: { slowDisks: [{ node: 3, delay: { kind: 'fixed', ms: 40 } }] } },
      { conditions: { links: [{ from: 2, to: 3, loss: 0.5 }] } },
    ];
    for (const other of others) {
      expect(await agreement({ ...run, experiment: experimentSchema.parse(other) })).toBeNull();
    }
  });

  it('is compared with elections among as many servers as took part, recorded or not', async () => {
    const run = runOf(1000, {}, { down: [5] });
    const old = { ...run, experiment: experimentSchema.parse({ cluster: settings, trials: 1000 }) };
    for (const compared of [await agreement(run), await agreement(old)]) {
      expect(compared!.all.verdict).toBe('agrees');
      expect(compared!.all.splitVoteRate.predicted).toBeGreaterThan(0.2);
    }
  });

  it('is compared where a server was cut off from all others, which is as good as down', async () => {
    const links = [1, 2, 3, 4].flatMap((node) => [
      { from: 5, to: node, cut: true },
      { from: node, to: 5, cut: true },
    ]);
    const { trials } = runOf(100, {}, { down: [5] });
    const experiment = experimentSchema.parse({ cluster: settings, conditions: { links } });
    expect(await agreement({ experiment, trials, summary: null })).not.toBeNull();
  });

  it('is predicted with its client load, whose commands reset timers and lengthen downtime', async () => {
    const run = runOf(5);
    const cluster = { ...settings, clientLoadPerSecond: 100 };
    const loaded = await agreement({ ...run, experiment: experimentSchema.parse({ cluster }) });
    const p50 = (compared: typeof loaded) => compared!.predicted.downtimeMs.p50!;
    expect(p50(loaded)).toBeGreaterThan(p50(await agreement(run)) + 20);
  });

  it('is compared with an ideal machine where its delays are not known', async () => {
    const compared = await agreement({ ...runOf(5), summary: null });
    expect(compared!.machine).toEqual({ roundTripMs: null, persistMs: null });
  });
});
