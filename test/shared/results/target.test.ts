import { expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { wilson } from '../../../src/shared/basics/proportion';
import { settlesTarget, verdictOn } from '../../../src/shared/results/target';

it('shows 1% after 536 trials without a split vote, and not before', () => {
  expect([535, 536].map((trials) => settlesTarget(0, trials, 0.01))).toEqual([false, true]);
});

it('ends a run only with a decided interval', () => {
  const verdicts = new Set();
  for (const target of [0.0005, 0.01, 0.5])
    for (let trials = 1; trials < 30_000; trials = Math.ceil(trials * 1.1))
      for (let splits = 0; splits <= Math.min(trials, 400); splits += 1)
        if (settlesTarget(splits, trials, target)) verdicts.add(verdictOn(wilson(splits, trials), target));
  expect(verdicts).toEqual(new Set(['met', 'missed']));
});

it('rarely calls a target met that is missed by a quarter, although it checks after every trial', () => {
  const random = seededRandom(1);
  const isWrong = () => {
    let [splits, trials] = [0, 0];
    for (; trials < 20_000 && !settlesTarget(splits, trials, 0.01); trials += 1)
      splits += Number(random() < 0.0125);
    return verdictOn(wilson(splits, trials), 0.01) === 'met';
  };
  expect(Array.from({ length: 400 }, isWrong).filter(Boolean).length).toBeLessThan(8);
});
