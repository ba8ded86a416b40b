// @module-tag slow
import { describe, expect, it } from 'vitest';
import { runDifferences, type SampledRun } from '../../../src/lab/compare/runDifferences';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { quantileEstimate } from '../../../src/lab/statistics/difference';
import { seededRandom, type Random } from '../../../src/node/random';
import { wilson } from '../../../src/shared/basics/proportion';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import type { ComparedRun } from '../../../src/shared/results/runs/comparison';

/** Simulated leader crashes at 15 ms latency, from which runs are drawn with replacement. */
function population(electionTimeoutMaxMs: number) {
  const cluster = { ...DEFAULT_SETTINGS, electionTimeoutMaxMs, latency: { kind: 'fixed', ms: 15 } };
  const experiment = experimentSchema.parse({ engine: 'simulation', cluster, trials: 5000, seed: 1 });
  return Array.from(simulateTrials({ experiment }), ({ trial }) => ({
    ms: trial.downtimeMs!,
    isSplit: trial.splitTerms > 0,
  }));
}
type Population = ReturnType<typeof population>;

function draw(from: Population, trials: number, random: Random): SampledRun {
  let splits = 0;
  const sorted = new Float64Array(trials).map(() => {
    const { ms, isSplit } = from[Math.floor(random() * from.length)]!;
    if (isSplit) splits += 1;
    return ms;
  });
  const samples = { sorted: sorted.sort(), censored: 0 };
  const compared = {
    kind: 'leader-crash',
    trials,
    capped: 0,
    steps: [{ x: sorted[0] }],
    splitVoteRate: wilson(splits, trials),
    spurious: null,
    downtimeMs: { p50: quantileEstimate(samples, 0.5), p99: quantileEstimate(samples, 0.99) },
  };
  return { samples, compared: compared as unknown as ComparedRun };
}

/** Returns, for each of many comparisons with a baseline, the metrics that are said to differ in any run. */
function findings(
  base: Population,
  others: Population[],
  trials: number,
  comparisons: number,
  baseTrials = trials,
) {
  const random = seededRandom(trials + others.length);
  return Array.from({ length: comparisons }, () =>
    runDifferences(
      others.map((other) => draw(other, trials, random)),
      draw(base, baseTrials, random),
    ).differences.flatMap(({ differsIn }) => differsIn),
  );
}
const share = <T>(all: T[], holds: (one: T) => boolean) => all.filter(holds).length / all.length;

const usual = population(300);

describe('a comparison of equal runs errs at most once in twenty', () => {
  it.each([
    [2, 30, 2000],
    [2, 1000, 600],
    [4, 300, 500],
    [12, 300, 300],
  ])('with %i runs of %i trials', (runs, trials, comparisons) => {
    const found = findings(usual, Array(runs - 1).fill(usual), trials, comparisons);
    expect(share(found, (metrics) => metrics.length > 0)).toBeLessThanOrEqual(0.05);
  });

  it('with short runs against a long one, if split votes are rare', () => {
    const rare = usual.map((trial, i) => ({ ...trial, isSplit: i % 100 === 0 }));
    const found = findings(rare, Array(11).fill(rare), 30, 300, 2000);
    expect(share(found, (metrics) => metrics.length > 0)).toBeLessThanOrEqual(0.05);
  });
});

describe('a comparison of runs of 1,000 trials finds, nine times in ten,', () => {
  it('that 150–250 ms splits more votes than 150–300 ms', () => {
    const found = findings(usual, [population(250)], 1000, 100);
    expect(share(found, (metrics) => metrics.includes('splitVoteRate'))).toBeGreaterThan(0.9);
  });

  it('a median that is 5% longer', () => {
    const slower = usual.map((trial) => ({ ...trial, ms: 1.05 * trial.ms }));
    const found = findings(usual, [slower], 1000, 100);
    expect(share(found, (metrics) => metrics.includes('medianMs'))).toBeGreaterThan(0.9);
  });

  it('a p99 that a slow tail of 3% lengthens', () => {
    const tailed = usual.map((trial, i) => (i % 33 === 0 ? { ...trial, ms: trial.ms + 1000 } : trial));
    const found = findings(usual, [tailed], 1000, 100);
    expect(share(found, (metrics) => metrics.includes('p99Ms'))).toBeGreaterThan(0.9);
  });
});

it('a comparison counts only the tests that its runs allow', () => {
  const random = seededRandom(1);
  const [short, long] = [draw(usual, 99, random), draw(usual, 100, random)];
  expect(runDifferences([long], long).tests).toBe(4);
  expect(runDifferences([short, long], long).tests).toBe(7);
  expect(runDifferences([draw(usual, 0, random)], long).tests).toBe(0);
});
