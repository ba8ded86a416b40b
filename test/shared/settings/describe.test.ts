import { describe, expect, it } from 'vitest';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { differingSettings } from '../../../src/shared/results/runs/differingSettings';
import { nonDefaults } from '../../../src/shared/settings/describe';

const UNUSUAL = experimentSchema.parse({
  engine: 'simulation',
  environment: {
    ownLatency: { kind: 'fixed', ms: 0.2 },
    persist: { kind: 'fixed', ms: 4 },
    timerNoise: { kind: 'uniform', minMs: 0, maxMs: 1 },
    timerQuantumMs: 4,
    clockDriftPpm: 100,
    lossBursts: { meanGapMs: 1000, meanLengthMs: 20, loss: 0.5 },
    extraEntries: [2, 1],
  },
  conditions: {
    crashOffset: 0.5,
    candidateTimeout: { minMs: 50, maxMs: 100 },
    nodeTimeouts: [{ node: 2, range: { minMs: 100, maxMs: 120 } }],
  },
});
const USUAL = experimentSchema.parse({ engine: 'simulation' });

describe('the non-default settings of an experiment', () => {
  it('are all listed, and the defaults are not', () => {
    expect(nonDefaults(USUAL)).toEqual([]);
    expect(nonDefaults(UNUSUAL)).toEqual([
      'candidate timeout 50–100 ms',
      'B 100–120 ms',
      'heartbeat offset 50%',
      'disk 4 ms',
      'timer noise 0–1 ms',
      'timer tick 4 ms',
      'clock drift 100 ppm',
      'base network latency 0.2 ms',
      'loss bursts 20 ms long, 1000 ms apart, 50% lost',
      'unequal logs 2, 1',
    ]);
    const conditions = {
      synchronisedHeartbeat: false,
      timeline: [{ atMs: 5, action: { type: 'heal' } }],
    };
    expect(nonDefaults(experimentSchema.parse({ conditions }))).toEqual([
      'no synchronised heartbeat',
      '1 fault at fixed times',
    ]);
  });

  it('name single nodes and links by letter, or give their count', () => {
    const delay = { kind: 'fixed', ms: 40 };
    const all = [1, 2, 3, 4].flatMap((a) => [
      { from: 5, to: a, cut: true },
      { from: a, to: 5, cut: true },
    ]);
    const wordsOf = (conditions: object) => nonDefaults(experimentSchema.parse({ conditions }));
    expect(wordsOf({ slowDisks: [{ node: 3, delay }], down: [4, 5] })).toEqual([
      'C writes in 40 ms',
      'D, E down',
    ]);
    expect(wordsOf({ links: [...all, { from: 2, to: 3, delay, loss: 0.1 }] })).toEqual([
      'E isolated, B→C loss 10%, latency 40 ms',
    ]);
    expect(wordsOf({ links: all.slice(0, 4) })).toEqual(['4 links cut']);
  });

  it('have distinct names in a comparison, such as burst loss and link loss', () => {
    const lossy = { ...USUAL, cluster: { ...USUAL.cluster, loss: 0.1 } };
    const settings = differingSettings(
      [lossy, { ...lossy, environment: UNUSUAL.environment, conditions: UNUSUAL.conditions }].map(
        (experiment) => ({ experiment }),
      ),
    );
    const valueOf = (name: string) => settings.find((setting) => setting.name === name)?.values;
    expect(valueOf('loss')).toBeUndefined();
    expect(valueOf('loss bursts')).toEqual(['none', '20 ms long, 1000 ms apart, 50% lost']);
    expect(valueOf('candidate timeout')).toEqual(['same', '50–100 ms']);
    expect(valueOf('per-node timeouts')).toEqual(['none', 'B 100–120 ms']);
  });
});

describe('the settings in which runs differ', () => {
  const between = (...given: readonly object[]) =>
    differingSettings(given.map((one) => ({ experiment: experimentSchema.parse(one) })));
  const samples = (shortestMs: number) => ({ kind: 'empirical', samplesMs: [shortestMs, 2, 3] });
  const withLatency = (shortestMs: number) => ({
    cluster: { ...USUAL.cluster, latency: samples(shortestMs) },
  });

  it('include values that read alike, numbered so that equal ones can be recognised', () => {
    expect(between(withLatency(1), withLatency(0.5), withLatency(1), {})).toEqual([
      {
        name: 'latency',
        values: [
          '3 samples with median 2 ms (p99 3) (variant 1)',
          '3 samples with median 2 ms (p99 3) (variant 2)',
          '3 samples with median 2 ms (p99 3) (variant 1)',
          '0 ms',
        ],
      },
    ]);
  });

  it.each<[string, (n: number) => object]>([
    ['durable write', (n) => ({ environment: { persist: samples(n) } })],
    ['per-node disks', (n) => ({ conditions: { slowDisks: [{ node: 1, delay: samples(n) }] } })],
    ['per-link conditions', (n) => ({ conditions: { links: [{ from: 1, to: 2, delay: samples(n) }] } })],
    ['fault schedule', (n) => ({ conditions: { timeline: [{ atMs: n, action: { type: 'heal' } }] } })],
  ])('include the %s where only details differ', (name, experiment) => {
    expect(between(experiment(3), experiment(900)).map((setting) => setting.name)).toEqual([name]);
  });

  it('leave out lists that differ only in their order', () => {
    expect(between({ conditions: { down: [4, 5] } }, { conditions: { down: [5, 4] } })).toEqual([]);
  });
});
