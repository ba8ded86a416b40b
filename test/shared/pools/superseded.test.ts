import { expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { canContinue, leftOutInWords, poolsOf } from '../../../src/shared/pools/pool';

function resultOf(id, labVersion, settings, counts = {}) {
  const experiment = experimentSchema.parse({ trials: 100, seed: id.length, ...settings });
  const summary = { ...summarise([], null), trials: 100, clean: 100, ...counts };
  const where = { elsewhere: null, systemVersion: undefined, labVersion };
  return { id, of: { runId: id }, name: id, startedAt: '', experiment, summary, ...where };
}
const poolOf = (...results) => poolsOf(results, [], new Map())[0]!;
const countedIn = (pool) => pool.independent.map(({ id }) => id);
const fast = (ms) => ({
  fast: true,
  cluster: { ...experimentSchema.parse({}).cluster, latency: { kind: 'fixed', ms } },
});
const PER_NODE = {
  engine: 'simulation',
  conditions: { nodeTimeouts: [{ node: 1, range: { minMs: 200, maxMs: 400 } }] },
};

it.each([
  ['a contaminated fast run', '0.5.0', '0.6.0', fast(15), { clean: 89 }],
  ['a fast run at a low latency', '0.4.0', '0.5.0', fast(1), {}],
  ['a simulation with ranges per node', '0.3.0', '0.4.0', PER_NODE, {}],
  ['a stopped run', '0.2.0', '0.3.0', {}, { trials: 60 }],
  ['any run', '0.1.0', '0.2.0', {}, {}],
])(
  '%s of %s counts only until it is repeated, unlike one of %s',
  (_what, faulty, corrected, settings, counts) => {
    const [old, repeat] = [resultOf('old', faulty, settings, counts), resultOf('repeat', '0.10.0', settings)];
    expect([countedIn(poolOf(old)), canContinue(poolOf(old))]).toEqual([['old'], false]);
    const pool = poolOf(repeat, old);
    expect([countedIn(pool), canContinue(pool)]).toEqual([['repeat'], true]);
    expect(leftOutInWords(pool)).toEqual(['1 run of an older version not counted']);
    expect(countedIn(poolOf(repeat, { ...old, labVersion: corrected }))).toEqual(['repeat', 'old']);
  },
);

it('a clean fast run of 0.4.0 at 15 ms is pooled with a newer one', () => {
  const pool = poolOf(
    resultOf('repeat', '0.6.0', fast(15)),
    resultOf('old', '0.4.0', fast(15), { clean: 90 }),
  );
  expect(countedIn(pool)).toEqual(['repeat', 'old']);
});

it('a smaller repeat with the same seed replaces the old run', () => {
  const pool = poolOf(resultOf('new', undefined, {}, { trials: 10 }), resultOf('old', '0.1.0', {}));
  expect(countedIn(pool)).toEqual(['new']);
});
