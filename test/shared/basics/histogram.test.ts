import { expect, it } from 'vitest';
import { shareAt, thin } from '../../../src/shared/basics/histogram';

it('thin samples items evenly and keeps both ends', () => {
  expect(thin([...Array(100).keys()], 4)).toEqual([0, 33, 66, 99]);
  expect(thin([1, 2, 3], 10)).toEqual([1, 2, 3]);
});

it('shareAt evaluates a cumulative distribution at any value', () => {
  const steps = [100, 200].map((x, i) => ({ x, y: (i + 1) / 4 }));
  expect([99, 200, 900].map((x) => shareAt(steps, x))).toEqual([0, 0.5, 0.5]);
  expect(shareAt([], 200)).toBeNull();
});
