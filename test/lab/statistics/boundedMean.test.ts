import { expect, it } from 'vitest';
import { BoundedMean } from '../../../src/lab/statistics/boundedMean';
import { narrowRangesWarning } from '../../../src/shared/predict/addedDelay';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';

const experiment = parseExperiment('cluster: { latency: 15 }', 'test');

it.each([
  ['three stalls in 400 trials do not', [3000, 3000, 3000, ...Array(397).fill(0.5)], 0.53375, false],
  ['a disk that is always slow does', Array(400).fill(50), 50, true],
  ['stalls in a quarter of the trials do', [...Array(100).fill(40), ...Array(300).fill(0)], 10, true],
])('%s make a range too narrow', (_, delaysMs, meanMs, isNarrow) => {
  const mean = new BoundedMean();
  for (const ms of delaysMs) mean.add(ms);
  expect(mean.meanMs).toBeCloseTo(meanMs, 9);
  expect(narrowRangesWarning([{ experiment, summary: { addedDelayMs: mean.meanMs! } }]) !== null).toBe(
    isNarrow,
  );
});
