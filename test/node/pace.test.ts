import { expect, it } from 'vitest';
import { Pace } from '../../src/node/pace';

function paceOf(proposals: number, gapMs: number): Pace {
  const pace = new Pace();
  for (let n = 1; n <= proposals; n += 1) pace.proposed(n * gapMs);
  return pace;
}

it('the pace counts as busy after many quick proposals, but not after few or slow ones', () => {
  expect(paceOf(100, 1).isBusy(100)).toBe(true);
  expect(paceOf(10, 1).isBusy(10)).toBe(false);
  expect(paceOf(100, 10).isBusy(1000)).toBe(false);
});

it('a pause ends the busy state, and a single proposal after it does not restore it', () => {
  const pace = paceOf(100, 1);
  expect(pace.isBusy(200)).toBe(false);
  pace.proposed(1000);
  expect(pace.isBusy(1000)).toBe(false);
});
