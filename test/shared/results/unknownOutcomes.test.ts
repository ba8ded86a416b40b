import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareRuns } from '../../../src/lab/compare/compareRuns';
import { listRuns, loadRun } from '../../../src/lab/runs/library';
import { hasHigherRate } from '../../../src/lab/statistics/sequentialDifference';
import { SummaryBuilder, summarise } from '../../../src/lab/trial/summary';
import { wilson } from '../../../src/shared/basics/proportion';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { missedPrecisionInWords } from '../../../src/shared/results/missedPrecision';
import { countsOf, isEnough } from '../../../src/shared/results/stopRule';
import { endsTest, verdictOn } from '../../../src/shared/results/target';
import { splitVoteRateOf } from '../../../src/shared/results/unknownOutcomes';
import { parseLimit } from '../../../src/terminal/flags/limit';
import { storeRun } from '../../lab/runs/storeRun';
import { CAPPED, trialWith } from '../../lab/trial/trials';
import { folderForTest } from '../../folders';

/** Returns `all` trials: `split` with a split vote, `unknown` capped without one, and the others recovered at once. */
function trialsWith(all: number, split: number, unknown: number) {
  return Array.from({ length: all }, (_, trial) =>
    trialWith({ trial, ...(trial < split ? { splitTerms: 1 } : trial < split + unknown ? CAPPED : {}) }),
  );
}

const summaryOf = (...counts: Parameters<typeof trialsWith>) => summarise(trialsWith(...counts), null);

function stored(folder: string, name: string, trials: ReturnType<typeof trialsWith>) {
  const experiment = experimentSchema.parse({ name, trials: trials.length, trialCapMs: 100 });
  return storeRun(folder, experiment, trials, '0.3.0');
}

describe('trials that were capped before a split vote was seen', () => {
  it('give no rate if there is nothing else', () => {
    const nothing = { value: null, low: 0, high: 1, unknown: 542 };
    expect(summaryOf(542, 0, 542)).toMatchObject({ splitVoteRate: nothing, firstTermSplitRate: nothing });
  });

  it('widen the interval to both extremes, and leave a value only while they are few', () => {
    const bounds = (unknown: number) => ({
      low: wilson(100, 1000).low,
      high: wilson(100 + unknown, 1000).high,
    });
    expect(summaryOf(1000, 100, 5).splitVoteRate).toMatchObject({ value: 0.1, ...bounds(5) });
    expect(summaryOf(1000, 100, 25).splitVoteRate).toMatchObject({ value: null, ...bounds(25) });
  });

  it('do not include a trial that split, or for the first term one that lost a term otherwise', () => {
    const trials = [
      trialWith({ ...CAPPED, splitTerms: 3, firstTermSplit: true }),
      trialWith({ ...CAPPED, lostTerms: 1 }),
    ];
    expect(summarise(trials, null)).toMatchObject({
      splitVoteRate: { successes: 1, unknown: 1 },
      firstTermSplitRate: { successes: 1, unknown: 0 },
    });
  });

  it('count alike in the summary, its curve and a rate that is continued', () => {
    const trials = trialsWith(50, 5, 20);
    const builder = new SummaryBuilder();
    for (const trial of trials) builder.add(trial);
    const { summary, rates } = builder.digest(null);
    expect(rates.at(-1)).toEqual(summary.splitVoteRate);
    expect(splitVoteRateOf(trials.slice(10), splitVoteRateOf(trials.slice(0, 10)))).toEqual(
      summary.splitVoteRate,
    );
  });

  it.each([
    [0, 1, 'met', true],
    [0, 20, 'undecided', false],
    [0, 200, 'undecided', true],
    [200, 200, 'missed', true],
  ])('allow only a verdict that holds either way: %i split, %i unknown', (split, unknown, verdict, ends) => {
    const rate = summaryOf(2000, split, unknown).splitVoteRate;
    expect([verdictOn(rate, 0.01), endsTest(rate, 0.01)]).toEqual([verdict, ends]);
  });

  it('delay a precision while they are few', () => {
    const stop = { halfWidth: 0.01, minTrials: 100, maxTrials: 20_000 };
    expect(isEnough(stop, countsOf(summaryOf(200, 0, 0)))).toBe(true);
    expect(isEnough(stop, countsOf(summaryOf(200, 0, 1)))).toBe(false);
  });

  it('end a run that cannot reach its precision, and it says so', () => {
    const stop = { halfWidth: 0.01, minTrials: 100, maxTrials: 20_000 };
    const summary = summaryOf(200, 0, 100);
    expect(isEnough(stop, countsOf(summary))).toBe(true);
    expect(missedPrecisionInWords(stop, summary)).toMatch(/not reached.*Too many outcomes are unknown/);
  });

  it.each([
    ['split votes > 1%', true, 'at least 2.0%'],
    ['split votes > 5%', true, 'unknown, with 50 capped trials'],
    ['split votes > 10%', false, 'at most 7.0%'],
  ])('pass a gate only if it holds either way: %s', (text, failed, words) => {
    expect(parseLimit(text).check(summaryOf(1000, 20, 50), [])).toMatchObject({
      failed,
      inWords: `the split-vote rate is ${words}`,
    });
  });

  it('make no difference between two rates', async () => {
    expect(hasHigherRate({ successes: 50, n: 500 }, { successes: 0, n: 500 })).toBe(true);
    expect(hasHigherRate({ successes: 50, n: 500 }, { successes: 0, n: 500, unknown: 50 })).toBe(false);
    const folder = folderForTest();
    const { runId: baseline } = await stored(folder, 'base', trialsWith(1000, 150, 0));
    const differs = async (name: string, split: number, unknown: number) => {
      const { runId } = await stored(folder, name, trialsWith(1000, split, unknown));
      const { differences } = await compareRuns(folder, {
        runIds: [baseline, runId],
        baseline,
        trials: 'all',
      });
      return differences[0].differsIn.includes('splitVoteRate');
    };
    expect([
      await differs('known', 100, 0),
      await differs('few', 100, 19),
      await differs('all', 0, 1000),
    ]).toEqual([true, false, false]);
  });

  it.each([100, 10_000])(
    'are recounted in a stored run of %i that took them for no split vote',
    async (all) => {
      const folder = folderForTest();
      const run = await stored(folder, 'old', trialsWith(all, 0, all));
      for (const name of all === 100 ? ['summary.json'] : ['summary.json', 'digest.bin']) {
        const path = join(run.folder, name);
        const text = await readFile(path, 'utf8');
        await writeFile(
          path,
          text.replaceAll(/,\s*"unknown": ?\d+/g, '').replaceAll(/"value": ?null/g, '"value":0'),
        );
      }
      const recounted = { splitVoteRate: { value: null, unknown: all } };
      expect((await listRuns(folder))[0]).toMatchObject({
        summary: { ...recounted, cleanOnly: recounted },
        damage: null,
      });
      expect((await loadRun(folder, run.runId)).summary).toMatchObject(recounted);
    },
  );
});
