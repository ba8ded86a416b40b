// @module-tag slow
import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { MAX_TRIALS } from '../../../src/shared/experiment/fields';
import {
  fewestTrialsToMeet,
  TARGET_CONFIDENCE,
  TARGET_LIMITS,
  TRIALS_TO_DECIDE,
  trialsToSettle,
  verdictOn,
} from '../../../src/shared/results/target';

const TARGETS = [TARGET_LIMITS.min, 0.001, 0.01, 0.05, 0.2, TARGET_LIMITS.max];

/**
 * The exact outcome of runs that check after every trial and end at their first verdict, by dynamic programming over
 * (trials, splits). The undecided numbers of splits are `low` to `high`.
 */
function outcomes(target: number, trueRate: number, mostTrials: number = TRIALS_TO_DECIDE.max) {
  const undecided = new Float64Array(mostTrials + 2);
  undecided[0] = 1;
  const at = (splits: number) => undecided[splits] ?? 0;
  const result = { met: 0, missed: 0, medianTrials: Infinity, contradictions: 0 };
  let [low, high] = [0, 0];
  for (let n = 1; n <= mostTrials; n += 1) {
    high += 1;
    for (let splits = high; splits > low; splits -= 1)
      undecided[splits] = (1 - trueRate) * at(splits) + trueRate * at(splits - 1);
    undecided[low]! *= 1 - trueRate;
    for (; verdictOn({ successes: low, n }, target) === 'met'; low += 1) {
      result.met += at(low);
      if (wilson(low, n).high >= target) result.contradictions += 1;
    }
    for (; verdictOn({ successes: high, n }, target) === 'missed'; high -= 1) {
      result.missed += at(high);
      undecided[high] = 0;
      if (wilson(high, n).low <= target) result.contradictions += 1;
    }
    if (result.met + result.missed >= 0.5) result.medianTrials = Math.min(result.medianTrials, n);
  }
  return result;
}

describe('the verdict, checked after every trial', () => {
  it.each([...TARGETS.map((target) => [target, TRIALS_TO_DECIDE.max]), [0.01, MAX_TRIALS]])(
    'keeps its level and agrees with the interval at a true rate equal to the target %f, over %i trials',
    (target, trials) => {
      const { met, missed, contradictions } = outcomes(target, target, trials);
      expect(met + missed).toBeLessThanOrEqual(1 - TARGET_CONFIDENCE);
      expect(Math.min(met, missed)).toBeGreaterThan(0.005);
      expect(contradictions).toBe(0);
    },
  );

  it('errs as often as the manual says at a target of 1%', () => {
    const { met, missed } = outcomes(0.01, 0.01);
    expect(met).toBeCloseTo(0.028, 3);
    expect(missed).toBeCloseTo(0.012, 3);
  });

  it.each([
    [0, 'met', 473],
    [0.002, 'met', 718],
    [0.005, 'met', 2114],
    [0.02, 'missed', 1035],
    [0.05, 'missed', 131],
  ] as const)(
    'at a true rate of %f says %s of a 0.01 target, after a median of %i trials',
    (rate, verdict, trials) => {
      const result = outcomes(0.01, rate);
      expect(result.medianTrials).toBe(trials);
      expect(result[verdict]).toBeGreaterThan(0.999);
    },
  );
});

it.each(TARGETS)(
  'the verdict on %f goes from met to missed as splits rise, in line with the interval',
  (target) => {
    for (const n of [12_000, 20_000]) {
      const all = Array.from({ length: n + 1 }, (_, splits) => wilson(splits, n));
      const verdicts = all.map((counts) => verdictOn(counts, target));
      expect(verdicts.filter((verdict, at) => verdict !== verdicts[at - 1])).toEqual([
        'met',
        'undecided',
        'missed',
      ]);
      expect(all[verdicts.lastIndexOf('met')]!.high).toBeLessThan(target);
      expect(all[verdicts.indexOf('missed')]!.low).toBeGreaterThan(target);
    }
  },
);

it.each(TARGETS)(
  'a target of %f is undecided without trials, and can be met before a run gives up',
  (target) => {
    expect(verdictOn({ successes: 0, n: 0 }, target)).toBe('undecided');
    const fewest = fewestTrialsToMeet(target);
    expect([fewest - 1, fewest].map((n) => verdictOn({ successes: 0, n }, target))).toEqual([
      'undecided',
      'met',
    ]);
    expect(fewest).toBeLessThan(TRIALS_TO_DECIDE.max);
  },
);

describe('the estimate of the trials that decide a target', () => {
  it.each([0.005, 0.02])('is close to the trial at which a steady rate of %f is decided', (rate) => {
    let n = 1;
    while (verdictOn({ successes: rate * n, n }, 0.01) === 'undecided') n += 1;
    const soFar = Math.round(0.9 * n);
    const estimate = trialsToSettle({ successes: rate * soFar, n: soFar }, 0.01);
    expect(Math.abs(estimate / n - 1)).toBeLessThan(0.1);
  });

  it('is infinite for a rate at the target', () => {
    expect(trialsToSettle({ successes: 201, n: 20_000 }, 0.01)).toBe(Infinity);
  });
});
