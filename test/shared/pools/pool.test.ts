import { expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { poolsOf, wayOf } from '../../../src/shared/pools/pool';
import { CAPPED, trialWith } from '../../lab/trial/trials';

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
