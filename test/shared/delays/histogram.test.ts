import { describe, expect, it } from 'vitest';
import { drawDelayMs } from '../../../src/node/transport/delay';
import { delayQuantile, longerThan } from '../../../src/shared/delays/delayTail';
import { delayInWords } from '../../../src/shared/delays/delayWords';
import {
  delayOfSamples,
  formatDistribution,
  parseDistribution,
  sampleCount,
} from '../../../src/shared/delays/distribution';
import { scaledDelay } from '../../../src/shared/delays/scaledDelay';

describe('a histogram', () => {
  const delay = parseDistribution('histogram:0-2:500/2-4:499/2500:1');

  it('has an exact tail and exact quantiles', () => {
    expect([0, 1, 2, 4, 2499, 2500].map((ms) => longerThan(ms, delay))).toEqual([
      1, 0.75, 0.5, 0.001, 0.001, 0,
    ]);
    expect([0.25, 0.5, 0.999, 0.9995].map((p) => delayQuantile(p, delay))).toEqual([1, 2, 4, 2500]);
  });

  it('draws each bucket in proportion to its count', () => {
    const draws = Array.from({ length: 10_000 }, (_, i) => drawDelayMs(delay, () => (i + 0.5) / 10_000));
    expect([2, 4].map((bound) => draws.filter((ms) => ms > bound).length)).toEqual([5000, 10]);
  });

  it('is scaled and described', () => {
    expect(delayInWords(scaledDelay(delay, 2))).toBe('1000 samples with median 4 ms (p99 7.93)');
  });

  it.each(['histogram:1e-7-2e-7:0.5/3:2', 'histogram:0-1:5+1%:histogram:9-10:1'])(
    'round-trips through the text %s',
    (text) => {
      expect(formatDistribution(parseDistribution(text))).toBe(text);
    },
  );

  it.each(['', '1-2', '2-1:5', '0-2:1/1-3:1', '0-1:0', '0-1:1:1', '0-70000:1'])(
    'written as histogram:%s is refused',
    (text) => {
      expect(() => parseDistribution(`histogram:${text}`)).toThrow('is not a delay');
    },
  );
});

it('only measured distributions have a sample count', () => {
  const texts = ['histogram:1:7', 'empirical:1/2', '5', 'empirical:1+1%:9'];
  expect(texts.map((text) => sampleCount(parseDistribution(text)))).toEqual([7, 2, null, null]);
});

it('a long list keeps the weight of its tail', () => {
  const values = [...Array.from({ length: 99_998 }, (_, i) => 1 + (i % 977) ** 2 / 1e4), 1500, 4000];
  const delay = delayOfSamples(values);
  expect([100, 1500, 4000].map((ms) => longerThan(ms, delay))).toEqual([2e-5, 1e-5, 0]);
  for (const ms of [1, 2, 10, 50, 90, 96]) {
    const share = values.filter((value) => value > ms).length / values.length;
    expect(Math.abs(longerThan(ms, delay) / share - 1)).toBeLessThanOrEqual(0.02);
  }
});
