import { expect, it } from 'vitest';
import { meanOfFalling } from '../../../src/lab/predict/spurious/quadrature';

it.each([1, 0.37, 1e-3, 1e-9])(
  'meanOfFalling finds the mean of a function that is 1 up to %d and 0 beyond',
  (end) => {
    expect(meanOfFalling((u) => Number(u <= end)) / end).toBeCloseTo(1, 1);
  },
);

it.each([0.01, 0.1, 0.3])(
  'meanOfFalling finds the mean of any number of steps that each fall to %d',
  (ratio) => {
    const errors = Array.from({ length: 1000 }, (_, i) => {
      const steps = i + 1;
      const exact = (1 - ratio ** steps) / (1 - ratio) / steps;
      return Math.abs(meanOfFalling((u) => ratio ** Math.floor(u * steps)) / exact - 1);
    });
    expect(Math.max(...errors)).toBeLessThan(0.05);
  },
);

it('meanOfFalling evaluates a negligible function only once', () => {
  const shares: number[] = [];
  meanOfFalling((u) => 1e-40 / shares.push(u));
  expect(shares).toEqual([0]);
});
