import { describe, expect, it } from 'vitest';
import { countsOf, expectedTrials, isEnough, type TrialCounts } from '../../../src/shared/results/stopRule';
import { summarise } from '../../../src/lab/trial/summary';
import { trialWith } from '../../lab/trial/trials';

const counted = (
  trials: number,
  splits = 0,
  low: number | null = null,
  high: number | null = null,
): TrialCounts => ({
  trials,
  splits,
  interval: (quantile) => (quantile === 'p50' ? { low, high } : { low: null, high: null }),
});

const RATE = { halfWidth: 0.01, minTrials: 100, maxTrials: 20_000 };
const MEDIAN = { downtime: 'p50', halfWidthMs: 5, minTrials: 100, maxTrials: 20_000 } as const;

describe('a run has enough trials', () => {
  it('when the requested number is done', () => {
    expect(isEnough({ trials: 50 }, counted(49))).toBe(false);
    expect(isEnough({ trials: 50 }, counted(50))).toBe(true);
  });

  it('when the rate is known to its half-width: at ½ ± 0.01 after 9600 (closed form)', () => {
    expect(isEnough(RATE, counted(9598, 4799))).toBe(false);
    expect(isEnough(RATE, counted(9600, 4800))).toBe(true);
  });

  it('when the quantile’s interval is within the requested half-width', () => {
    expect(isEnough(MEDIAN, counted(100, 0, 200, 210))).toBe(true);
    expect(isEnough(MEDIAN, counted(100, 0, 200, 210.1))).toBe(false);
    expect(isEnough({ ...MEDIAN, downtime: 'p99' }, counted(100, 0, 200, 201))).toBe(false);
  });

  it('only once both bounds of the quantile are known', () => {
    expect(isEnough(MEDIAN, counted(500, 0, null, 3))).toBe(false);
    expect(isEnough(MEDIAN, counted(500, 0, 3, null))).toBe(false);
  });

  it('never below the minimum count, and always at the maximum', () => {
    expect(isEnough(MEDIAN, counted(99, 0, 200, 200))).toBe(false);
    expect(isEnough(MEDIAN, counted(20_000))).toBe(true);
    expect(isEnough({ ...RATE, halfWidth: 0.5 }, counted(99))).toBe(false);
    expect(isEnough({ ...RATE, halfWidth: 0.5 }, counted(100))).toBe(true);
  });

  it('according to the counts in its summary', () => {
    const trials = Array.from({ length: 6 }, (_, i) => trialWith({ downtimeMs: 200 + i, splitTerms: i % 2 }));
    const read = countsOf(summarise(trials, null));
    expect(read).toMatchObject({ trials: 6, splits: 3 });
    // Six samples are the fewest whose extremes bound the median.
    expect(read.interval('p50')).toEqual({ low: 200, high: 205 });
  });
});

describe('the expected number of trials', () => {
  it('is the requested number if there is one', () => {
    expect(expectedTrials({ trials: 50 }, counted(10))).toBe(50);
  });

  it('quadruples if the interval must be half as wide', () => {
    expect(expectedTrials(MEDIAN, counted(400, 0, 200, 220))).toBe(1600);
    expect(expectedTrials(MEDIAN, counted(401, 0, 200, 215))).toBe(903);
  });

  it('assumes a rate of 1 in n + 2 while no split vote has been seen', () => {
    // ± 0.01 takes 454 trials at 1% (docs/measuring.md): with 98 trials and no split vote the rate may well be that.
    expect(Math.abs(expectedTrials(RATE, counted(98)) - 454)).toBeLessThan(5);
  });

  it('is at least the minimum and the trials done, and at most the maximum', () => {
    expect(expectedTrials(MEDIAN, counted(50, 0, 200, 201))).toBe(100);
    expect(expectedTrials(MEDIAN, counted(300, 0, 200, 201))).toBe(300);
    expect(expectedTrials(MEDIAN, counted(300, 0, 200, 900))).toBe(20_000);
    expect(expectedTrials(MEDIAN, counted(300))).toBe(20_000);
  });
});
