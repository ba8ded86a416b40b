import { expect, it } from 'vitest';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { poolsOf, wayOf } from '../../../src/shared/pools/pool';
import { CAPPED, trialWith } from '../../lab/trial/trials';
import { storedExperimentSchema } from '../../../src/shared/migrations/experiment';

function resultWith(seed: number, trialCapMs: number, slowest = {}) {
  return {
    id: String(seed),
    of: { runId: String(seed) },
    name: 'run',
    startedAt: '2026-01-02T03:04:05.000Z',
    experiment: experimentSchema.parse({ seed, trialCapMs, concurrency: 1 }),
    summary: summarise([trialWith(), trialWith(slowest)], null),
    elsewhere: null,
    systemVersion: undefined,
  };
}

it('a run whose own time cap changed its trials is not pooled with runs of another cap', () => {
  const results = [
    resultWith(1, 30_000),
    resultWith(2, 30_000, CAPPED),
    resultWith(3, 5000),
    resultWith(4, 400, CAPPED),
    resultWith(5, 500, CAPPED),
    resultWith(6, 60_000, { downtimeMs: 45_000 }),
  ];
  expect(poolsOf(results, [], new Map()).map((pool) => [pool.ids, wayOf(pool)])).toEqual([
    [['1', '2', '3'], 'kill'],
    [['4'], 'kill, time cap 400 ms'],
    [['5'], 'kill, time cap 500 ms'],
    [['6'], 'kill, time cap 60000 ms'],
  ]);
});

it('runs with other clocks are not pooled, and ranges with the lab’s own factors stay comparable', () => {
  const fastRun = (seed, stretch, electionTimeoutMaxMs = 300) => ({
    ...resultWith(seed, 30_000),
    experiment: parseExperiment(
      JSON.stringify({ seed, stretch, fast: true, cluster: { latency: 0.3, electionTimeoutMaxMs } }),
      'test',
    ),
  });
  const results = [
    fastRun(1, 5),
    fastRun(2, 5),
    fastRun(3, undefined),
    fastRun(4, 1),
    fastRun(5, 2),
    fastRun(6, 3, 600),
    fastRun(7, undefined, 3000),
  ];
  expect(poolsOf(results, [], new Map()).map((pool) => [pool.ids, wayOf(pool)])).toEqual([
    [['1', '2'], 'fast, no flush'],
    [['3', '4'], 'fast, no flush, run at normal speed'],
    [['5'], 'fast, no flush, run in 2× slow motion'],
    [['6'], 'fast, no flush'],
    [['7'], 'fast, no flush'],
  ]);
});

it.each([
  ['an assumed write time', {}, 1],
  ['a stated disk', { persist: 4 }, 4],
])(
  'a fast run of 0.9.0 is pooled with a new run of the same cluster that has %s',
  (_, environment, writeMs) => {
    const today = parseExperiment(JSON.stringify({ fast: true, seed: 2, environment }), 'test');
    const { flush: _flush, assumesWrite: _assumesWrite, ...released } = today;
    const earlier = storedExperimentSchema.parse({
      ...released,
      seed: 1,
      cluster: { ...today.cluster, durability: 'os' },
      environment: { persist: { kind: 'fixed', ms: writeMs } },
    });
    const results = [earlier, today].map((experiment) => ({
      ...resultWith(experiment.seed, 30_000),
      experiment,
    }));
    expect(poolsOf(results, [], new Map()).map(({ ids }) => ids)).toEqual([['1', '2']]);
  },
);
