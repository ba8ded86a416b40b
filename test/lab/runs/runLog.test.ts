import { describe, expect, it } from 'vitest';
import { TrialNumbers } from '../../../src/lab/processes/trialNumbers';
import { RunLog } from '../../../src/lab/runs/runLog';
import type { MeasurementProgress } from '../../../src/shared/contract/measurement';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { verdictOn } from '../../../src/shared/results/target';
import { trialWith } from '../trial/trials';

const done = () => Promise.resolve();
const RECORDER = { runId: 'run', folder: '/runs/run', append: done, finish: done, discard: done };
const finished = (isSplit: boolean) => ({ trial: trialWith({ splitTerms: Number(isSplit) }), terms: [] });

function logOf(target: object, experiment: object = {}) {
  const progress: MeasurementProgress[] = [];
  const log = new RunLog(
    experimentSchema.parse({ trials: 20_000, ...experiment }),
    RECORDER,
    (one) => progress.push(one),
    { target: { rate: 0.01, splits: 0, trials: 0, ...target } },
  );
  return { log, progress };
}

it.each([
  ['a fast run gives no time left while it adds clusters', true, null],
  ['other runs give the time left from their second trial on', false, expect.any(Number)],
])('%s', async (_, fast, remainingMs) => {
  const { log, progress } = logOf({}, { fast });
  await log.add([finished(false)]);
  await log.add([finished(false)]);
  expect(progress.at(-1)).toMatchObject({ done: 2, remainingMs });
});

describe('a run with a target', () => {
  it.each([
    ['at its verdict', {}, {}, 473],
    ['sooner with earlier trials', { trials: 400 }, {}, 73],
    ['no sooner than after 100 trials', { rate: 0.2 }, {}, 100],
    ['undecided at its greatest number of trials', {}, { trials: 300 }, 300],
    ['at its verdict if its precision comes first', {}, { precision: { halfWidth: 0.05 } }, 473],
    ['at its precision if its verdict comes first', {}, { precision: { halfWidth: 0.002 } }, 957],
  ])('ends %s, and its progress estimates that end', async (_, target, experiment, trials) => {
    const { log, progress } = logOf(target, experiment);
    while (!log.isEnough) await log.add([finished(false)]);
    expect(progress.at(-1)).toMatchObject({ done: trials, total: trials });
    expect(progress.slice(0, -1).filter(({ done, total }) => total <= done)).toEqual([]);
    expect(progress.at(-2)!.total).toBeLessThan(2 * trials);
  });

  it('continues when an in-flight trial makes the verdict undecided again', async () => {
    const { log } = logOf({});
    const numbers = new TrialNumbers(20_000, () => log.isEnough);
    let release: () => void;
    const decided = new Promise<void>((resolve) => (release = resolve));
    const runTrial = async (trial: number) => {
      if (trial === 0) await decided;
      await log.add([finished(trial === 0)]);
      if (log.isEnough) setImmediate(release);
    };
    const cluster = async () => {
      while (await numbers.withNext(runTrial));
    };
    await Promise.all([cluster(), cluster()]);
    const { splitVoteRate } = log.summary;
    expect(splitVoteRate.successes).toBe(1);
    expect(verdictOn(splitVoteRate, 0.01)).toBe('met');
  });
});
