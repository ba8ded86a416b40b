import { describe, expect, it } from 'vitest';
import {
  duration,
  perDayShort,
  predictedPerDay,
  rangeInWords,
  trialRate,
} from '../../../src/shared/basics/format';

describe('a rate per day', () => {
  it.each([
    [0, 'none predicted', '<0.01'],
    [50_000, '> 1440 per day', '>1440'],
    [480, '480 per day', '480'],
    [12, '12 per day', '12'],
    [0.5, '0.5 per day', '0.5'],
    [0.14, '0.14 per day', '0.14'],
    [27 / 365.25, '0.074 per day', '0.074'],
    [0.003, '0.003 per day', '<0.01'],
    [1e-4, 'none predicted', '<0.01'],
    [1e-12, 'none predicted', '<0.01'],
  ])('of %d is formatted as "%s", and as "%s" in a table', (value, words, short) => {
    expect(predictedPerDay(value)).toBe(words);
    expect(perDayShort(value)).toBe(short);
  });
});

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

describe('a duration', () => {
  it.each([
    [0, '0 ms', '0 ms', 'less than 1 s'],
    [0.123, '0.12 ms', '0 ms', 'less than 1 s'],
    [0.996, '1.0 ms', '1 ms', 'less than 1 s'],
    [9.96, '10 ms', '10 ms', 'less than 1 s'],
    [-178, '-178 ms', '-178 ms', 'less than 1 s'],
    [999.6, '1000 ms', '1 s', 'less than 1 s'],
    [1000, '1000 ms', '1 s', '1 s'],
    [1240, '1240 ms', '1.2 s', '1 s'],
    [9999.6, '10.0 s', '10 s', '10 s'],
    [59_960, '60.0 s', '60 s', '60 s'],
    [89_600, '89.6 s', '89.6 s', '2 min'],
    [89_960, '90.0 s', '2 min', '2 min'],
  ])('of %d ms is "%s", roughly "%s", and coarsely "%s"', (ms, ...words) => {
    expect([duration(ms), duration(ms, 'rough'), duration(ms, 'coarse')]).toEqual(words);
  });

  it.each([
    [599_960, '10 min'],
    [59.6 * MINUTE, '1 h'],
    [65 * MINUTE, '1 h 05 min'],
    [DAY, '24 h'],
    [48 * HOUR - 1000, '2 days'],
    [2.5 * DAY, '2.5 days'],
    [2.96 * DAY, '3 days'],
  ])('of %d ms is "%s" at every precision', (ms, words) => {
    expect([duration(ms), duration(ms, 'rough'), duration(ms, 'coarse')]).toEqual([words, words, words]);
  });
});

describe('a range', () => {
  it('of timeouts shows both ends unrounded, even if they are equal', () => {
    expect(rangeInWords({ minMs: 12.25, maxMs: 20_000 })).toBe('12.25–20000 ms');
    expect(rangeInWords({ electionTimeoutMinMs: 150, electionTimeoutMaxMs: 150 })).toBe('150–150 ms');
  });

  it.each([
    [1200, 3400, '1.2–3.4 s'],
    [850, 2000, '850 ms to 2 s'],
    [5 * MINUTE, 65 * MINUTE, '5 min to 1 h 05 min'],
    [65 * MINUTE, 130 * MINUTE, '1 h 05 min to 2 h 10 min'],
  ])('from %d to %d ms is "%s"', (minMs, maxMs, words) => {
    expect(rangeInWords({ minMs, maxMs }, (ms) => duration(ms, 'rough'))).toBe(words);
  });
});

it('a rate below one trial per second does not read as 0', () => {
  expect([0.36, 250.4].map(trialRate)).toEqual(['0.4', '250']);
});
