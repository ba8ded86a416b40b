import { describe, expect, it } from 'vitest';
import { durationMs, plainNumber, rangeMs, shareIn } from '../../../src/shared/basics/quantity';

describe('a duration', () => {
  it.each([
    ['15', 15],
    [' 0.5 ', 0.5],
    ['.5', 0.5],
    ['1e3', 1000],
    ['15ms', 15],
    ['15 ms', 15],
    ['0.15s', 150],
    ['500us', 0.5],
    ['500µs', 0.5],
    ['250000ns', 0.25],
    ['1s500ms', 1500],
    ['1m30s', 90_000],
    ['1m 30s', 90_000],
    ['2 seconds', 2000],
    ['1.1s', 1100],
  ])('written as %j is %d ms', (text, ms) => {
    expect(durationMs(text)).toBe(ms);
  });

  it.each(['20ms 50ms', '1s 2s', '30s 1m', '1s2sec', '1m 5ms 30s'])('is not the sum of %j', (text) => {
    expect(durationMs(text)).toBeNull();
  });

  it('without a unit is read in the caller’s default unit', () => {
    expect(durationMs('3000000000', 1e-6)).toBe(3000);
    expect(durationMs('3s', 1e-6)).toBe(3000);
  });

  it.each(['', 'fast', '-1', '5 apples', '1m30', '5%', '1,5', '0x10', 'Infinity', '5ms!'])(
    'written as %j is rejected',
    (text) => {
      expect(durationMs(text)).toBeNull();
    },
  );
});

describe('a share', () => {
  it.each([
    ['0.05', 0.05],
    ['5%', 0.05],
    ['5 %', 0.05],
    ['0.3%', 0.003],
    ['100%', 1],
    ['0', 0],
  ])('written as %j is %d', (text, share) => {
    expect(shareIn(text)).toBe(share);
  });

  it.each(['', '%', '101%', '1.5', '-5%', '5%%', 'half'])('written as %j is rejected', (text) => {
    expect(shareIn(text)).toBeNull();
  });
});

describe('a range', () => {
  it.each([
    '150-300',
    '150–300',
    '150 – 300',
    '150—300',
    '150..300',
    '150...300',
    '150…300',
    '150 to 300',
    '150ms-300ms',
    '150-300ms',
    '150–300 ms',
    '0.15s-0.3s',
    '0.15-0.3s',
    '150ms to 0.3s',
  ])('written as %j runs from 150 to 300 ms', (text) => {
    expect(rangeMs(text)).toEqual([150, 300]);
  });

  it.each(['', '150', '150-', '-150', '150-200-300', '150,300', '1.5.2', 'a-b'])(
    'written as %j is rejected',
    (text) => {
      expect(rangeMs(text)).toBeNull();
    },
  );
});

it('a plain number has no unit, sign or hexadecimal digits', () => {
  expect(['1', '1.5', '1e-3', '1.'].map(plainNumber)).toEqual([1, 1.5, 0.001, 1]);
  expect(['-1', '+1', '0x1', '1ms', ''].map(plainNumber)).toEqual([null, null, null, null, null]);
});
