import { expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { stratifiedRanks } from '../../../src/lab/statistics/stratifiedRanks';

function valuesOf(group: string, values: readonly number[]) {
  return values.map((value) => ({ group, value }));
}

it('stratified ranks equal the rank-sum test for a single stratum', () => {
  // U = 2 of 4 × 5: the normal approximation has z = (2 − 10) / √(4 × 5 × 10 / 12) = −1.9596.
  const ranks = stratifiedRanks([[...valuesOf('a', [1, 2, 3, 6]), ...valuesOf('b', [4, 5, 7, 8, 9])]]);
  expect(ranks.get('a')).toBeCloseTo(-1.9596, 3);
  expect(ranks.get('b')).toBeCloseTo(1.9596, 3);
});

it('stratified ranks do not mistake a difference between strata for one between groups', () => {
  const random = seededRandom(1);
  const strata = [1, 100, 10_000].map((scale, i) =>
    Array.from({ length: 120 }, (_, n) => ({
      // Most of the slow stratum is the second group's.
      group: n % (i + 2) === 0 ? 'first' : 'second',
      value: scale * (1 + random()),
    })),
  );
  for (const z of stratifiedRanks(strata).values()) expect(Math.abs(z)).toBeLessThan(2.5);
  const slower = strata.map((values) =>
    values.map(({ group, value }) => ({ group, value: group === 'first' ? value * 1.2 : value })),
  );
  expect(stratifiedRanks(slower).get('first')).toBeGreaterThan(3);
});

it('stratified ranks are 0 if all values are equal or there is only one group', () => {
  expect([...stratifiedRanks([[...valuesOf('a', [5, 5]), ...valuesOf('b', [5])]]).values()]).toEqual([0, 0]);
  expect(stratifiedRanks([valuesOf('a', [1, 2, 3])]).get('a')).toBe(0);
});
