import { describe, expect, it } from 'vitest';
import { perDayShort, predictedPerDay } from '../../../src/shared/basics/format';

describe('a rate per day', () => {
  it.each([
    [0, 'none predicted', '<0.01'],
    [50_000, '> 1 per minute', '>1440'],
    [480, '20 per hour', '480'],
    [12, '12 per day', '12'],
    [0.5, '0.5 per day', '0.5'],
    [0.01, '3.7 per year', '0.01'],
    [1e-4, 'none predicted', '<0.01'],
    [1e-12, 'none predicted', '<0.01'],
  ])('of %d is formatted as "%s", and as "%s" in a table', (value, words, short) => {
    expect(predictedPerDay(value)).toBe(words);
    expect(perDayShort(value)).toBe(short);
  });
});
