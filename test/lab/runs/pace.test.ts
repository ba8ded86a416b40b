import { expect, it } from 'vitest';
import { Pace } from '../../../src/lab/runs/pace';

/** Trials finished after each second of Measure the curve, recorded on two busy cores. */
const RECORDED = [
  0, 5, 11, 19, 43, 111, 139, 155, 208, 242, 273, 294, 362, 406, 439, 471, 544, 636, 694, 735, 828, 894, 952,
  1011, 1110, 1147, 1206, 1276, 1317, 1328, 1338, 1374, 1448, 1474, 1494, 1527, 1633, 1703, 1737, 1834, 1955,
  2002, 2034, 2061, 2142, 2172, 2220, 2290, 2400,
];

/** Trials finished after each second, for a rate that is a function of the second. */
function trialsAt(seconds: number, rateAt: (second: number) => number): number[] {
  let trials = 0;
  return Array.from({ length: seconds }, (_, second) => (trials += rateAt(second)));
}

/** The estimated time left as a multiple of the true one, for each second with an estimate but the last three. */
function errorsOf(trials: readonly number[]): number[] {
  const pace = new Pace(0);
  return trials.slice(0, -3).flatMap((done, i) => {
    pace.mark((i + 1) * 1000, done);
    return pace.isSteady ? pace.msFor(trials.at(-1)! - done)! / ((trials.length - i - 1) * 1000) : [];
  });
}

it.each([
  ['a recorded fast sweep', RECORDED],
  ['a rate that grows tenfold in 8 s', trialsAt(66, (second) => 4 * 10 ** Math.min(1, second / 8))],
  ['a rate that grows tenfold in 20 s', trialsAt(120, (second) => 4 * 10 ** Math.min(1, second / 20))],
  ['a steady rate after 3 s without a trial', trialsAt(40, (second) => (second < 3 ? 0 : 2))],
])('the estimated time left for %s is within a factor of two for most of the run', (_, trials) => {
  const errors = errorsOf(trials);
  expect(errors.length).toBeGreaterThan(0.7 * trials.length);
  expect(Math.min(...errors)).toBeGreaterThan(0.5);
  expect(Math.max(...errors)).toBeLessThan(2);
});

it('Pace estimates a rate for trials that are minutes apart', () => {
  const pace = new Pace(0);
  expect(pace.msFor(1)).toBeNull();
  for (const trials of [1, 2]) pace.mark(trials * 100_000, trials);
  expect(pace.isSteady).toBe(true);
  expect(pace.msFor(3)).toBeCloseTo(300_000);
});
