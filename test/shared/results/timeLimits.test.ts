import { expect, it } from 'vitest';
import { timeLimitMs } from '../../../src/shared/results/timeLimits';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';

it.each([
  [true, [300, 1500], 0.5],
  [true, [2000], 1],
  [true, [300, 20_000], 7],
  [true, [60_000], 20],
  [false, [300], 10],
  [false, [2000], 15],
])('a measurement (fast: %s) of maximums %j ends after %f minutes', (fast, maximumsMs, minutes) => {
  const experiments = maximumsMs.map((ms) =>
    parseExperiment(`cluster: { electionTimeout: 150-${ms} }`, 'test'),
  );
  expect(timeLimitMs(fast, experiments)).toBe(60_000 * minutes);
});
