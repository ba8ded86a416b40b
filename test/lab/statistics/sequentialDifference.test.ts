import { expect, it } from 'vitest';
import { hasHigherRate, hasLongerP99 } from '../../../src/lab/statistics/sequentialDifference';
import { seededRandom } from '../../../src/node/random';

/** Looks after every pair of trials, and returns the number of pairs at which `a` is first found higher, or null. */
function firstHigher(rateA, rateB, most, random) {
  const [a, b] = [0, 1].map(() => ({ successes: 0, n: 0 }));
  for (let n = 1; n <= most; n++) {
    Object.assign(a!, { n, successes: a!.successes + Number(random() < rateA) });
    Object.assign(b!, { n, successes: b!.successes + Number(random() < rateB) });
    if (hasHigherRate(a!, b!)) return n;
  }
  return null;
}

it.each([0.01, 0.06, 0.4])(
  'equal rates of %f are rarely told apart, however often they are looked at',
  (rate) => {
    const random = seededRandom(1);
    const wrong = Array.from({ length: 200 }, () => firstHigher(rate, rate, 2000, random)).filter(Boolean);
    expect(wrong.length / 200).toBeLessThanOrEqual(0.025);
  },
);

it('6% and 1.2% are told apart within 1,000 trials each, and never the wrong way round', () => {
  const random = seededRandom(2);
  const found = Array.from({ length: 100 }, () => firstHigher(0.06, 0.012, 1000, random)).filter(Boolean);
  expect(found.length).toBeGreaterThanOrEqual(95);
  expect(Array.from({ length: 100 }, () => firstHigher(0.012, 0.06, 1000, random)).filter(Boolean)).toEqual(
    [],
  );
});

it('samples without trials or without split votes do not differ', () => {
  expect(hasHigherRate({ successes: 0, n: 0 }, { successes: 0, n: 0 })).toBe(false);
  expect(hasHigherRate({ successes: 0, n: 900 }, { successes: 0, n: 500 })).toBe(false);
});

/** Whether `a` is ever found to have the longer p99, with a look after every 100 trials. */
function isEverLonger(scaleA, scaleB, random) {
  const [a, b] = [scaleA, scaleB].map((scale) =>
    Float64Array.from({ length: 2000 }, () => 150 - scale * Math.log(1 - random())),
  );
  const first = (all, n) => ({ n, ascendingMs: all.slice(0, n).sort() });
  return Array.from({ length: 20 }, (_, i) => 100 * (i + 1)).some((n) =>
    hasLongerP99(first(a, n), first(b, n)),
  );
}

it('equal p99 downtimes are rarely told apart, and one twice as long is', () => {
  const random = seededRandom(3);
  const share = (scale) =>
    Array.from({ length: 100 }, () => isEverLonger(scale, 70, random)).filter(Boolean).length / 100;
  expect(share(70)).toBeLessThanOrEqual(0.02);
  expect(share(170)).toBeGreaterThanOrEqual(0.95);
});

it('trials that hit their time cap count as the longest', () => {
  const ascendingMs = new Float64Array(600).fill(200);
  expect(hasLongerP99({ n: 700, ascendingMs }, { n: 600, ascendingMs })).toBe(true);
  expect(hasLongerP99({ n: 600, ascendingMs }, { n: 700, ascendingMs })).toBe(false);
});
