// @module-tag slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { figure16Csv } from '../../../src/shared/reference/referenceRows';
import { compareWithFigure16, type LineDowntimes } from '../../../src/tools/reproduce/figure16';
import { reproduceFigure16 } from '../../../src/tools/reproduce/runFigure16';
import { folderForTest } from '../../folders';
import { FakeNodes } from '../../lab/fakeNodes';
import { FIGURE_16_LINES, type Figure16Line } from '../../../src/shared/reference/figure16';
import { listRuns } from '../../../src/lab/runs/library';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { shareAtOrBelow } from '../../../src/lab/statistics/ecdf';
import { kolmogorovSmirnov } from '../../../src/lab/statistics/kolmogorovSmirnov';
import { ascending, quantile } from '../../../src/shared/basics/quantile';
import { SortedSamples } from '../../../src/lab/statistics/sortedSamples';
import { seededRandom } from '../../../src/node/random';
import { overallVerdict } from '../../../src/shared/reference/verdict';
import { thirdPartyPath } from '../../testData';
import { needs } from '../../needs';
import { figure16Experiment } from '../../../src/shared/reference/experiments';

const TRIALS = 5000;
const RANDOMISED = FIGURE_16_LINES.filter((line) => line.minMs < line.maxMs);

const PUBLISHED = thirdPartyPath('reference');
/** The lines whose individual trials were published. */
const WITH_TRIALS = ['150-151', '150-155', '150-175', '150-200', '150-300'];

function readPublished(name: string): string {
  return readFileSync(join(PUBLISHED!, name), 'utf8');
}

function readTrials(csv: string): Map<string, number[]> {
  const byLine = new Map<string, number[]>();
  for (const row of csv.trim().split('\n').slice(1)) {
    const [name = '', , downtimeMs] = row.split(',');
    byLine.set(name, [...(byLine.get(name) ?? []), Number(downtimeMs)]);
  }
  for (const trials of byLine.values()) trials.sort((a, b) => a - b);
  return byLine;
}

const nameOf = (line: Figure16Line): string => `${line.minMs}-${line.maxMs}`;

function samplesOf(values: Iterable<number>): LineDowntimes {
  const all = new SortedSamples();
  for (const value of values) all.add(value);
  return { all, clean: null };
}

function simulate(line: Figure16Line, trials: number, { cluster = {}, environment = {} } = {}): Float64Array {
  const right = figure16Experiment(line, { engine: 'simulation', trials, seed: 1 });
  const experiment = {
    ...right,
    cluster: { ...right.cluster, ...cluster },
    environment: { ...right.environment, ...environment },
  };
  const downtimes = Array.from(simulateTrials({ experiment }), ({ trial }) => trial.downtimeMs!);
  return Float64Array.from(downtimes).sort();
}

describe('Raft paper, Figure 16', () => {
  const simulated = new Map<string, Float64Array>();
  beforeAll(() => {
    for (const line of RANDOMISED) simulated.set(nameOf(line), simulate(line, TRIALS));
  });

  it.each(RANDOMISED.map((line) => [nameOf(line), line] as const))(
    'line %s: the median is within 5%% of the published one (15%% at 150–151)',
    (name, line) => {
      const median = quantile(ascending(simulated.get(name)!), 0.5)!;
      expect(Math.abs(median / line.published.p50 - 1)).toBeLessThan(name === '150-151' ? 0.15 : 0.05);
    },
  );

  it.each(RANDOMISED.map((line) => [nameOf(line), line] as const))(
    'line %s: the distribution is nowhere further than 0.08 from the published quantiles',
    (name, line) => {
      const samples = ascending(simulated.get(name)!);
      for (const p of [5, 10, 25, 50, 75, 90, 95, 99] as const) {
        expect(Math.abs(shareAtOrBelow(samples, line.published[`p${p}`])! - p / 100)).toBeLessThan(0.08);
      }
    },
  );

  it('the right model fails in under 1 run in 100', () => {
    const random = seededRandom(1);
    const verdicts = Array.from({ length: 400 }, () =>
      overallVerdict(
        RANDOMISED.map((line) => {
          const population = simulated.get(nameOf(line))!;
          const drawn = Array.from({ length: 1000 }, () => population[Math.floor(random() * TRIALS)]!);
          return compareWithFigure16(line, samplesOf(drawn)).verdict;
        }),
      ),
    );
    expect(verdicts.filter((verdict) => verdict !== 'reproduced').length).toBeLessThan(4);
  });

  it.each([
    ['writes half as long', '25-50', { environment: { persist: { kind: 'uniform', minMs: 0, maxMs: 3.7 } } }],
    ['writes 50% longer', '25-50', { environment: { persist: { kind: 'uniform', minMs: 0, maxMs: 11.1 } } }],
    ['a latency of 2 ms', '50-100', { environment: { ownLatency: { kind: 'fixed', ms: 2 } } }],
    ['equal logs', '150-300', { environment: { extraEntries: [0, 0, 0, 0, 0] } }],
    ['PreVote', '150-155', { cluster: { preVote: true } }],
    ['three heartbeats per timeout', '150-175', { cluster: { heartbeatMs: 50 } }],
    ['timers 10% late', '150-300', { cluster: { electionTimeoutMinMs: 165, electionTimeoutMaxMs: 330 } }],
    ['a range twice as wide', '150-200', { cluster: { electionTimeoutMaxMs: 250 } }],
  ])('a model with %s fails at %s ms', (_, name, change) => {
    const line = RANDOMISED.find((l) => nameOf(l) === name)!;
    expect(compareWithFigure16(line, samplesOf(simulate(line, 1000, change))).verdict).toBe('differs');
  });

  it.each([
    [1000, 0, 'reproduced'],
    [1000, 7, 'not-comparable'],
    [100, 15, 'not-comparable'],
    [3, 15, 'too-few'],
  ])('%i trials on real nodes that add %i ms at 25–50 ms are %s', (trials, addedMs, verdict) => {
    const line = RANDOMISED.find((l) => nameOf(l) === '25-50')!;
    const { all } = samplesOf(simulate(line, trials).map((ms) => ms + addedMs));
    expect(compareWithFigure16(line, { all, clean: all }).verdict).toBe(verdict);
  });

  describe('published trials', needs('RAFT_LAB_TEST_DATA'), () => {
    it.each(WITH_TRIALS)('line %s: the KS distance is at most 0.08', (name) => {
      const published = readTrials(readPublished('fig16-trials.csv')).get(name)!;
      expect(kolmogorovSmirnov(simulated.get(name)!, published)!.distance).toBeLessThanOrEqual(0.08);
    });

    it('every randomised line with published trials is compared', () => {
      const names = [...readTrials(readPublished('fig16-trials.csv')).keys()];
      expect(names.toSorted()).toEqual(['150-150', ...WITH_TRIALS]);
    });

    it('the quantiles bundled with the lab match the published trials', () => {
      const { unit, lines } = JSON.parse(readPublished('fig16.json')) as { unit: string; lines: object };
      expect(unit).toBe('ms');
      expect(lines).toMatchObject(
        Object.fromEntries(
          FIGURE_16_LINES.map((line) => [nameOf(line), { n: line.trials, ...line.published }]),
        ),
      );
    });
  });

  it('line 150-150: without randomness, only timer noise elects a leader, after half a minute', () => {
    const line = FIGURE_16_LINES.find((l) => l.minMs === l.maxMs)!;
    const median = quantile(ascending(simulate(line, 60)), 0.5)!;
    expect(median).toBeGreaterThan(20_000);
    expect(median).toBeLessThan(60_000);
  });
});

describe('the comparison of a Figure 16 line with the published line', () => {
  const line = RANDOMISED.find((l) => nameOf(l) === '150-300')!;

  it('reports quantiles, the difference of medians and the largest difference of the CDFs', () => {
    const { p50, p95 } = line.published;
    // Half of the trials at the published median, the others at its p95: 45% too many above p90.
    const comparison = compareWithFigure16(line, samplesOf([p50, p50, p50, p95, p95]));
    expect(comparison).toMatchObject({
      trials: 5,
      ours: { min: p50, p50, max: p95 },
      medianDifference: 0,
    });
    expect(comparison.distance).toBeCloseTo(0.3, 9);
    expect(comparison.verdict).toBe('too-few');
  });

  it('is within tolerance for equal results, and outside for a median that is 6% higher', () => {
    const same = simulated300();
    expect(compareWithFigure16(line, samplesOf(same)).verdict).toBe('reproduced');
    expect(compareWithFigure16(line, samplesOf(same.map((ms) => ms * 1.06))).verdict).toBe('differs');
  });

  it('is not judged without randomness, and uses no more trials than the authors ran', () => {
    const still = FIGURE_16_LINES.find((l) => l.minMs === l.maxMs)!;
    expect(compareWithFigure16(still, samplesOf([1, 2])).verdict).toBeNull();
    expect(figure16Experiment(still, { engine: 'simulation', trials: 5000, seed: 1 }).trials).toBe(100);
  });

  const simulated300 = (): number[] => [...simulate(line, 2000)];
});

describe('for Figure 16 on real nodes,', () => {
  it('the fitted delays are injected into links and disks, and fsync is off', () => {
    const line = RANDOMISED[0]!;
    const { engine, cluster, environment } = figure16Experiment(line, {
      engine: 'processes',
      trials: 10,
      seed: 1,
    });
    expect([engine, cluster.durability, cluster.latency]).toEqual([
      'processes',
      'os',
      { kind: 'fixed', ms: 0.4 },
    ]);
    expect(environment).toMatchObject({ persist: { maxMs: 7.4 }, extraEntries: [3, 3, 2, 1, 0] });
  });

  it('clean trials are reported separately from all trials', () => {
    const line = RANDOMISED.find((l) => nameOf(l) === '150-300')!;
    const all = new SortedSamples();
    const clean = new SortedSamples();
    for (const ms of [line.published.p50, 900]) all.add(ms);
    clean.add(line.published.p50);
    const comparison = compareWithFigure16(line, { all, clean });
    expect(comparison).toMatchObject({ engine: 'processes', trials: 2, clean: { trials: 1 } });
    expect(comparison.clean!.differences!.medianDifference).toBe(0);
    const none = compareWithFigure16(line, { all, clean: new SortedSamples() });
    expect(none.clean).toEqual({ trials: 0, differences: null });
  });
});

describe('reproducing the whole figure', () => {
  it('saves a run per line and a CSV of our results beside the published ones', async () => {
    const folder = folderForTest();
    const comparisons = await reproduceFigure16({
      lines: FIGURE_16_LINES,
      engine: 'simulation',
      spawner: new FakeNodes(),
      trials: 3,
      seed: 2,
      signal: new AbortController().signal,
      folder,
      version: '1.2.3',
      onProgress: () => undefined,
    });
    expect(comparisons.map(({ line, trials }) => [nameOf(line), trials])).toEqual(
      FIGURE_16_LINES.map((line) => [nameOf(line), 3]),
    );
    const runs = await listRuns(folder);
    expect(runs.map(({ name }) => name).toSorted()).toEqual(
      FIGURE_16_LINES.map((line) => `figure-16 ${nameOf(line)}`).toSorted(),
    );
    const { columns: header, rows } = figure16Csv(comparisons);
    expect(header).toContain('relative_difference');
    expect(rows).toHaveLength(10 * 11);
    const [engine, min, max, statistic, n, publishedMs, trials, clean, oursMs, difference] =
      rows[4]! as number[];
    expect([engine, min, max, statistic]).toEqual(['simulation', 150, 150, 'p50']);
    expect([n, publishedMs, trials, clean]).toEqual([100, 40882.28, 3, 3]);
    expect(oursMs! / publishedMs! - 1).toBeCloseTo(difference!, 5);
  });

  it('compares the completed part when stopped', async () => {
    const folder = folderForTest();
    const stop = new AbortController();
    const comparisons = await reproduceFigure16({
      lines: FIGURE_16_LINES,
      engine: 'simulation',
      spawner: new FakeNodes(),
      trials: 10,
      seed: 1,
      signal: stop.signal,
      folder,
      version: '1.2.3',
      onProgress: ({ line }) => {
        if (nameOf(line) === '150-155') stop.abort();
      },
    });
    expect(comparisons.map(({ line }) => nameOf(line))).toEqual(['150-150', '150-151']);
  });
});
