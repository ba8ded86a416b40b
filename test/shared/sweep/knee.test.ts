import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { summarise } from '../../../src/lab/trial/summary';
import type { SweepCell } from '../../../src/shared/sweep/sweepData';
import { kneesOf, type KneeCriterion } from '../../../src/shared/sweep/knee';
import type { SweepAxis } from '../../../src/shared/sweep/axis';

const FEW_SPLIT_VOTES: KneeCriterion = {
  kind: 'rateAtMost',
  rateOf: (summary) => summary.splitVoteRate,
  threshold: 0.01,
};
const WIDTHS: SweepAxis = { parameter: 'timeoutWidth', values: ['50', '10', '20', '100'] };
const LATENCIES: SweepAxis = { parameter: 'latency', values: ['1', '5'] };

function cellOf(cell: number, splits: number, trials: number, p99: number | null): SweepCell {
  const empty = summarise([], null);
  const summary = {
    ...empty,
    trials,
    splitVoteRate: wilson(splits, trials),
    downtimeMs: { ...empty.downtimeMs, p99 },
  };
  return { cell, values: [], state: 'done', problem: null, summary };
}

const line = (splits: readonly number[], trials: number): SweepCell[] =>
  splits.map((count, cell) => cellOf(cell, count, trials, null));

describe('the knee of a sweep', () => {
  it('is the smallest value beyond which the rate stays low, in any axis order', () => {
    // In the order 10, 20, 50, 100: 30%, 0.5%, 0.9%, 0.1%.
    const [knee] = kneesOf([WIDTHS], line([90, 3000, 50, 10], 10_000), 0, FEW_SPLIT_VOTES);
    expect(knee).toMatchObject({ places: [2], cell: 2 });
  });

  it('is not where a low rate rises again', () => {
    const [knee] = kneesOf([WIDTHS], line([200, 50, 50, 10], 10_000), 0, FEW_SPLIT_VOTES);
    expect(knee).toMatchObject({ places: [3], cell: 3, certain: true });
  });

  it('is certain only when all intervals from there on are below the threshold', () => {
    const few = kneesOf([WIDTHS], line([0, 9, 0, 0], 100), 0, FEW_SPLIT_VOTES);
    expect(few).toMatchObject([{ places: [2], certain: false }]);
    const many = kneesOf([WIDTHS], line([0, 900, 0, 0], 10_000), 0, FEW_SPLIT_VOTES);
    expect(many).toMatchObject([{ places: [2], certain: true }]);
  });

  it('does not exist if the greatest value is not good enough, or has no trials', () => {
    expect(kneesOf([WIDTHS], line([0, 0, 0, 5000], 10_000), 0, FEW_SPLIT_VOTES)).toEqual([
      { places: [null], cell: null, certain: false },
    ]);
    const untried = line([0, 0, 0, 0], 10_000).with(3, cellOf(3, 0, 0, null));
    expect(kneesOf([WIDTHS], untried, 0, FEW_SPLIT_VOTES)[0]?.cell).toBeNull();
  });

  it('is found for each combination of the other axes', () => {
    const cells = [0, 0, 5000, 5000, 0, 5000, 0, 5000].map((splits, cell) =>
      cellOf(cell, splits, 10_000, null),
    );
    const knees = kneesOf([WIDTHS, LATENCIES], cells, 0, FEW_SPLIT_VOTES);
    expect(knees.map(({ places, cell }) => ({ places, cell }))).toEqual([
      { places: [2, 0], cell: 4 },
      { places: [null, 1], cell: null },
    ]);
  });

  it('may also be a metric’s minimum, taking the smallest tied value and ignoring censored ones', () => {
    const cells = [300, null, 250, 250].map((p99, cell) => cellOf(cell, 0, 100, p99));
    const leastP99: KneeCriterion = { kind: 'least', valueOf: (summary) => summary.downtimeMs.p99 };
    expect(kneesOf([WIDTHS], cells, 0, leastP99)).toEqual([{ places: [2], cell: 2, certain: false }]);
  });
});
