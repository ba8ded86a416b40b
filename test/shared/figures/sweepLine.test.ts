import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import type { Plot } from '../../../src/shared/figures/plot';
import { sweepFigure } from '../../../src/shared/figures/sweepFigure';
import { METRICS, metricOf } from '../../../src/shared/results/metrics';
import { arrange } from '../../../src/shared/sweep/arrangement';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import type { SweepCell } from '../../../src/shared/sweep/sweepData';
import { base, cell, empty, summary } from '../sweep/grid';

describe('a sweep over one parameter', () => {
  const over = (parameter: string, values: string) =>
    sweepSchema.parse({ base, axes: [{ parameter, values }] });
  const nodes = over('nodes', '3,5,9');
  const cells = [cell(0, summary(20, 100), nodes), cell(1, summary(5, 100), nodes), null];
  const knee = { cells: new Map(), name: '', sentence: '' };
  const plotOf = (sweep: typeof nodes, of: readonly (SweepCell | null)[]) =>
    sweepFigure({
      name: '',
      sweep,
      cells: of,
      arrangement: arrange(sweep.axes),
      metric: metricOf('split', METRICS),
      knee,
    }) as Plot;
  const drawn = ({ layers }: Plot, kind: string, name: string) =>
    layers.filter((layer) => layer.kind === kind && layer.name === name).map(({ points }) => points);

  it('places values at their own numbers, with their intervals, and leaves out what is not known', () => {
    const plot = plotOf(nodes, cells);
    expect(plot.x.at).toEqual([3, 5, 9]);
    expect(drawn(plot, 'dots', 'split-vote rate')).toMatchObject([
      [
        { x: 3, y: 0.2 },
        { x: 5, y: 0.05 },
      ],
    ]);
    expect(drawn(plot, 'band', '95% CI')).toMatchObject([[{ high: expect.closeTo(0.289, 3) }, { x: 5 }]]);
    expect(plot.y.max).toBe(0.3);
    expect([5, 6].map(plot.x.tick)).toEqual(['5', '']);
  });

  it('draws nothing across a cell that failed, and marks its place', () => {
    const failed = { ...cell(1, empty, nodes), state: 'failed' as const, problem: 'Too few servers.' };
    const plot = plotOf(nodes, [cell(0, summary(20, 100), nodes), failed, cell(2, summary(5, 100), nodes)]);
    expect(drawn(plot, 'line', 'split-vote rate')).toMatchObject([[{ y: 0.2 }, { y: NaN }, { y: 0.05 }]]);
    expect(drawn(plot, 'whiskers', '95% CI')).toMatchObject([[{ x: 3 }], [{ x: 9 }]]);
    expect(drawn(plot, 'dots', 'failed')).toEqual([[{ x: 5, y: 0 }]]);
  });

  it('becomes a line with a band for each value of a second parameter', () => {
    const axes = [
      { parameter: 'nodes', values: '3,5' },
      { parameter: 'timeoutWidth', values: '10,50,100' },
    ];
    const sweep = sweepSchema.parse({ base, axes });
    const plot = plotOf(
      sweep,
      [40, 20, 10, 60, 30, 15].map((splits, i) => cell(i, summary(splits, 100), sweep)),
    );
    expect([plot.x.at, plot.y.label]).toEqual([[10, 50, 100], 'split-vote rate, with 95% CI']);
    expect(drawn(plot, 'line', '3 nodes')).toMatchObject([[{ x: 10, y: 0.4 }, { y: 0.2 }, { y: 0.1 }]]);
    expect(drawn(plot, 'line', '5 nodes')).toMatchObject([[{ x: 10, y: 0.6 }, { y: 0.3 }, { y: 0.15 }]]);
    const { low, high } = wilson(30, 100);
    expect(drawn(plot, 'band', '5 nodes')).toMatchObject([[{}, { x: 50, low, high }, {}]]);
  });

  it('places values that are not numbers one after another', () => {
    const { x } = plotOf(over('preVote', 'off,on'), cells.slice(0, 2));
    expect(x.at).toEqual([0, 1]);
    expect(x.tick(1)).toBe('on');
  });
});
