import { expect, test } from 'vitest';
import { medianOf, p99Of } from '../../../src/shared/delays/delayTail';
import { distributionSchema, parseDistribution } from '../../../src/shared/delays/distribution';
import { roundTripOf } from '../../../src/shared/delays/places';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { withLatencySpread } from '../../../src/shared/delays/siteSpread';
import { oneWay } from '../../../src/shared/predict/adviceInputs';

const places = parsePlaces('a+b+c@a:b=107@a:c=uniform:30:40@b:c=20')!;
const pair = (latency, a: string, b: string) =>
  roundTripOf(withLatencySpread({ latency, places }).places, a, b)!;

test.each([
  [140, 400, 367],
  [1, 5, 111],
])(
  'a round trip of %d ms with a p99 of %d ms gives a 107 ms pair a p99 of %d ms',
  (median, p99, expected) => {
    const roundTrip = pair(oneWay(median, p99), 'a', 'b');
    expect(medianOf(roundTrip)).toBe(107);
    expect(p99Of(roundTrip)).toBeCloseTo(expected, 1);
  },
);

test.each([
  'uniform:10:20',
  'uniform:10:190',
  'normal:50:10',
  'exponential:30',
  'empirical:1/40/41/42/300',
  'histogram:0-2:10/60-70:980/200-400:10',
  '15+2%:uniform:100:200',
])('a pair keeps its median and gets the excess of a latency of %s', (text) => {
  const latency = parseDistribution(text);
  for (const [a, b, ms] of [
    ['a', 'b', 107],
    ['b', 'c', 20],
  ] as const) {
    const roundTrip = distributionSchema.parse(pair(latency, a, b));
    expect(medianOf(roundTrip)).toBeCloseTo(ms, 1);
    expect(p99Of(roundTrip) - ms).toBeCloseTo(2 * (p99Of(latency) - medianOf(latency)), 1);
  }
});

test('a pair with its own distribution keeps it', () => {
  expect(pair(oneWay(140, 400), 'a', 'c')).toEqual(parseDistribution('uniform:30:40'));
});
