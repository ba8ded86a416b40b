import { describe, expect, it } from 'vitest';
import { figureSvg } from '../../../src/shared/figures/figureSvg';
import { sweepFigure } from '../../../src/shared/figures/sweepFigure';
import type { RunSummary } from '../../../src/shared/results/runStatistics';
import type { SweepCell } from '../../../src/shared/sweep/sweepData';
import { arrange } from '../../../src/shared/sweep/arrangement';
import { baseFacts } from '../../../src/shared/sweep/baseFacts';
import { METRICS, metricOf } from '../../../src/shared/results/metrics';
import { summaryWords, tickWords } from '../../../src/shared/results/metricWords';
import {
  axisLook,
  axisTitle,
  headlinesOf,
  metricsOf,
  readingsOf,
  cellSettings,
} from '../../../src/shared/sweep/readings';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { EXPERIMENT_KINDS, type ExperimentKind } from '../../../src/shared/experiment/experimentKinds';
import { cell, empty, summary, sweep } from './grid';

const NO_CAUSES = {
  causes: { lateHeartbeat: 0, lostDatagrams: 0, stall: 0, paused: 0, asymmetricLink: 0, unknown: 0 },
};

/** So many that no word fits into a cell. */
const manyOf = (values: readonly string[]): string[] => Array.from({ length: 40 }, () => values[0] ?? '');

describe('the reading of a sweep cell', () => {
  const axes = sweep.axes.map(axisLook);
  const split = metricOf('split', METRICS);

  it('has its value, interval and n, also as text, and is n/a if unknown', () => {
    const cells = [cell(0, summary(12, 100)), cell(1, empty), null];
    const [known, untried, missing] = readingsOf(axes, cells, split);
    expect(known).toEqual({
      value: 0.12,
      failed: false,
      short: '12.0%',
      words: 'Timeout range width 10 ms, Latency 1 ms: split-vote rate 12.0% (7.0–19.8%), 100 trials',
    });
    expect([untried?.value, missing?.value]).toEqual([null, null]);
    const [censored] = readingsOf(axes, [cell(0, summary(1, 9))], metricOf('p99', METRICS));
    expect(censored).toMatchObject({ value: null, short: 'n/a' });
  });

  it('reports a failed cell with the reason', () => {
    const failed = { ...cell(1, empty), state: 'failed' as const, problem: 'Too few servers.' };
    const [reading] = readingsOf(axes, [failed], split);
    expect(reading).toEqual({
      value: null,
      failed: true,
      short: 'fail',
      words: 'Timeout range width 10 ms, Latency 1 ms: failed. Too few servers.',
    });
  });

  it('is crossed out in a figure if its word does not fit, and explained in the legend', () => {
    const failed = { ...cell(1, empty), state: 'failed' as const, problem: 'Too few servers.' };
    const wide = { ...sweep, axes: sweep.axes.map((axis) => ({ ...axis, values: manyOf(axis.values) })) };
    const picture = (cells: readonly SweepCell[]) =>
      figureSvg(
        sweepFigure({
          name: '',
          sweep: wide,
          cells,
          arrangement: arrange(wide.axes),
          metric: split,
          knee: { cells: new Map(), name: '', sentence: '' },
        }),
      );
    const crosses = (svg: string) => svg.split('l6 6m0 -6l-6 6').length - 1;
    // The other cross is in the legend.
    expect(crosses(picture([cell(0, summary(12, 100)), failed]))).toBe(2);
    expect(picture([cell(0, summary(12, 100)), failed])).toContain('failed');
    expect(picture([cell(0, summary(12, 100))])).not.toContain('failed');
  });

  it('is exported with its settings and interval, units in the header, and blank if unknown', () => {
    const figure = {
      name: '',
      sweep,
      arrangement: arrange(sweep.axes),
      knee: { cells: new Map([[0, true]]), name: '', sentence: '' },
    };
    const cells = [cell(0, summary(12, 100)), cell(1, empty), null];
    const rates = sweepFigure({ ...figure, cells, metric: split }).data();
    expect(Object.keys(rates.columns)).toEqual([
      'timeout_width',
      'latency',
      'trials',
      'split',
      'low_95',
      'high_95',
      'knee',
    ]);
    expect(rates.rows).toEqual([
      ['10', '1', 100, 0.12, expect.closeTo(0.07, 2), expect.closeTo(0.198, 2), true],
      ['10', '10', 0, null, null, null, false],
    ]);
    const waits = sweepFigure({ ...figure, cells, metric: metricOf('commitP99', METRICS) }).data();
    expect(Object.keys(waits.columns)[3]).toBe('commit_p99_ms');
  });

  it('is an upper bound if no event was seen, never just 0', () => {
    const [unseen] = readingsOf(axes, [cell(0, summary(0, 100))], split);
    expect(unseen).toMatchObject({ value: 0, short: '<3.7%' });
    expect(unseen?.words).toContain('split-vote rate 0% (at most 3.7%)');
  });

  it('of a quantile has its order-statistic interval, which may be open at one end', () => {
    const p99 = metricOf('p99', METRICS);
    const of = (low: number | null, high: number | null): RunSummary => ({
      ...summary(0, 100, 312),
      downtimeIntervals: { p50: { low: null, high: null }, p99: { low, high } },
    });
    expect(summaryWords(p99, of(298, 330))).toBe('312 ms (298–330 ms)');
    expect(summaryWords(p99, of(298, null))).toBe('312 ms (at least 298 ms)');
    expect(summaryWords(p99, of(298, 12_000))).toBe('312 ms (298 ms to 12.0 s)');
    expect(summaryWords(p99, summary(0, 100, 312))).toBe('312 ms');
  });

  it('of an event rate is per hour, and is the Poisson bound if none was seen', () => {
    const spurious = metricOf('spurious', METRICS);
    const of = (value: number, low: number, high: number): RunSummary => ({
      ...empty,
      spurious: { ...NO_CAUSES, elections: 0, observedMs: 1, perHour: { value, low, high } },
    });
    expect(summaryWords(spurious, of(378, 340, 420))).toBe('378 per hour (340–420)');
    expect(summaryWords(spurious, of(0, 0, 3.69))).toBe('0.0 per hour (at most 3.7)');
    expect(summaryWords(spurious, empty)).toBe('n/a');
    expect(tickWords(spurious, 200)).toBe('200/h');
  });

  it('of a calculated rate has no interval, and is per day even if rare', () => {
    const calculated = metricOf('calculatedSpurious', METRICS);
    const of = (calculatedSpuriousPerDay: number | null) => ({
      ...summary(0, 100),
      calculatedSpuriousPerDay,
    });
    expect(summaryWords(calculated, of(12))).toBe('12 per day (stalls assumed)');
    expect(summaryWords(calculated, of(0.01))).toBe('0.01 per day (stalls assumed)');
    expect(summaryWords(calculated, { ...of(12), stallsObservedMs: 40_000 })).toBe(
      '12 per day (stalls assumed + 40 s measured)',
    );
    expect(summaryWords(calculated, of(null))).toBe('n/a');
    expect(readingsOf(axes, [cell(0, of(0.001))], calculated)[0]?.short).toBe('<0.01');
    expect(tickWords(calculated, 0.1)).toBe('0.1/day');
  });

  it('names settings with their units, and shares in percent', () => {
    expect(cellSettings(axes, 3)).toEqual([
      ['Timeout range width', '50 ms'],
      ['Latency', '10 ms'],
    ]);
    expect(axisTitle(axisLook({ parameter: 'loss', values: ['0.05'] }))).toBe('Loss');
    expect(axisLook({ parameter: 'loss', values: ['0.05'] }).values).toEqual(['5%']);
    expect(axisLook({ parameter: 'heartbeat', values: ['10%', '20%'] }).unit).toBeNull();
  });

  it('lists the settings common to all cells and omits the varied ones', () => {
    const facts = new Map(baseFacts(sweep));
    expect(facts.get('minimum election timeout')).toBe('150 ms');
    expect(facts.has('latency')).toBe(false);
    expect(facts.has('loss')).toBe(false);
    expect(facts.get('each cell stops')).toBe('after 1000 trials');
  });
});

const sweepOf = (kind: ExperimentKind, load = 0, axis: object = { parameter: 'latency', values: '1,2' }) =>
  sweepSchema.parse({
    base: experimentSchema.parse({
      kind,
      cluster: {
        ...experimentSchema.parse({}).cluster,
        clientLoadPerSecond: kind === 'workload' ? 100 : load,
      },
    }),
    axes: [axis],
  });
const idsOf = (sweep: ReturnType<typeof sweepOf>) => metricsOf(sweep).map(({ id }) => id);

describe('the metrics of a sweep', () => {
  it('are those that its kind has', () => {
    expect(idsOf(sweepOf('leader-crash'))).toEqual([
      'split',
      'firstSplit',
      'p50',
      'p99',
      'mean',
      'terms',
      'calculatedSpurious',
    ]);
    expect(idsOf(sweepOf('steady'))).toEqual(['spurious', 'mean']);
    expect(idsOf(sweepOf('rejoin-after-partition'))).toEqual(['inflation', 'deposed', 'p50', 'p99', 'mean']);
    expect(idsOf(sweepOf('workload'))).toEqual(
      expect.arrayContaining(['spurious', 'commitP50', 'commitP99', 'clientP99', 'throughput']),
    );
  });

  it('include the client metrics whenever there are clients', () => {
    expect(idsOf(sweepOf('leader-crash', 50))).toEqual(expect.arrayContaining(['clientP50', 'clientP99']));
    expect(idsOf(sweepOf('leader-pause', 0, { parameter: 'load', values: '10,100' }))).toContain('clientP99');
    expect(idsOf(sweepOf('leader-crash', 50))).not.toContain('throughput');
  });

  it('are those of all kinds where the kind itself is varied', () => {
    const both = sweepOf('leader-crash', 0, { parameter: 'kind', values: 'leader-crash,steady' });
    expect(idsOf(both)).toEqual(expect.arrayContaining(['split', 'spurious']));
  });

  it.each(EXPERIMENT_KINDS)('of kind %s include a headline metric', (kind) => {
    expect(headlinesOf(sweepOf(kind))[0]).toBeDefined();
  });
});
