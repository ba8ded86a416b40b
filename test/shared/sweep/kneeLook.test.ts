import { describe, expect, it } from 'vitest';
import { arrange } from '../../../src/shared/sweep/arrangement';
import { kneeLook, kneeAxis } from '../../../src/shared/sweep/kneeLook';
import { METRICS, metricOf } from '../../../src/shared/results/metrics';
import { DEFAULT_THRESHOLDS } from '../../../src/shared/sweep/thresholds';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { base, cell, summary, sweep } from './grid';

const overMinimums = {
  ...sweep,
  axes: sweep.axes.with(0, { parameter: 'electionTimeoutMin', values: ['10', '50', '100'] }),
};

describe('the knee outlined on a heatmap', () => {
  const arrangement = { ...arrange(sweep.axes), shape: 'map' as const };
  const split = metricOf('split', METRICS);

  it('is sought along a setting that operators choose, not a property of the network', () => {
    expect(kneeAxis(sweep.axes, arrangement)).toBe(0);
    expect(kneeAxis(sweep.axes, { ...arrangement, columns: 1, rows: 0 })).toBe(0);
  });

  it('is found per value of the other axis, and is certain only if its whole interval is low', () => {
    const cells = [
      cell(0, summary(300, 1000)),
      cell(1, summary(900, 1000)),
      cell(2, summary(0, 1000)),
      cell(3, summary(200, 1000)),
      cell(4, summary(0, 1000)),
      cell(5, summary(0, 50)),
    ];
    const look = kneeLook(sweep, cells, arrangement, split, { ...DEFAULT_THRESHOLDS, share: 0.01 });
    expect([...look.cells]).toEqual([
      [2, true],
      [5, false],
    ]);
    expect(look.sentence).toMatch(/^Outlined for each latency: the smallest timeout range width/);
  });

  it.each(['split', 'p50', 'p99'] as const)(
    'is the recommended range in a sweep over ranges, also on the map of %s',
    (id) => {
      const cells = [900, 0, 400, 0, 415, 0].map((p99, i) => cell(i, summary(50, 1000, p99 || null)));
      const wide = {
        ...sweep,
        axes: sweep.axes.with(0, { parameter: 'timeoutWidth', values: ['150', '250', '350'] }),
      };
      const look = kneeLook(wide, cells, arrangement, metricOf(id, METRICS), DEFAULT_THRESHOLDS);
      expect([...look.cells]).toEqual([[4, false]]);
      expect(look.sentence).toMatch(
        /^Outlined for each latency: the recommended range.*dashed where more trials/,
      );
    },
  );

  describe.each([
    ['nodes', '3,5', 'cluster size'],
    ['heartbeat', '20,40', 'heartbeat'],
    ['preVote', 'off,on', 'PreVote'],
    ['latency', '1,10', 'latency'],
  ])('when %s is varied', (parameter, values, noun) => {
    const lookOf = (id: 'calculatedSpurious' | 'p99', ...others: object[]) => {
      const over = sweepSchema.parse({ base, axes: [{ parameter, values }, ...others] });
      const cells = [0, 1, 2, 3]
        .slice(0, 2 + 2 * others.length)
        .map((i) => cell(i, { ...summary(0, 100, 200), calculatedSpuriousPerDay: 0.5 }, over));
      return kneeLook(over, cells, arrange(over.axes), metricOf(id, METRICS), DEFAULT_THRESHOLDS);
    };

    it('is, for a rate, sought along the timeout and along nothing else', () => {
      expect(
        lookOf('calculatedSpurious', { parameter: 'timeoutWidth', values: '150,300' }).sentence,
      ).toContain(`Outlined for each ${noun}: the smallest timeout range width`);
      expect(lookOf('calculatedSpurious').cells.size).toBe(0);
    });

    it('is, for a time, named with a noun', () => {
      expect(lookOf('p99').sentence).toBe(`Outlined: the ${noun} with the lowest p99 downtime.`);
    });
  });

  it('assumes no limit on split votes', () => {
    const cells = [0, 1, 2, 3, 4, 5].map((i) => cell(i, summary(0, 1000)));
    expect(kneeLook(overMinimums, cells, arrangement, split, DEFAULT_THRESHOLDS).cells.size).toBe(0);
  });

  it('is at the minimum for a time metric', () => {
    const cells = [200, 0, 120, 0, 150, 0].map((p99, i) => cell(i, summary(0, 100, p99 === 0 ? null : p99)));
    const look = kneeLook(overMinimums, cells, arrangement, metricOf('p99', METRICS), DEFAULT_THRESHOLDS);
    expect([...look.cells]).toEqual([[2, true]]);
  });

  describe('when short timeouts cause spurious elections', () => {
    const p99 = metricOf('p99', METRICS);
    const lookAt = (perDay: readonly number[], metric = p99, thresholds = DEFAULT_THRESHOLDS) => {
      const cells = [100, 0, 120, 0, 150, 0].map((ms, i) =>
        cell(i, { ...summary(0, 100, ms === 0 ? null : ms), calculatedSpuriousPerDay: perDay[i >> 1] ?? 0 }),
      );
      return kneeLook(overMinimums, cells, arrangement, metric, thresholds);
    };

    it('is the lowest downtime among the cells within the spurious-election threshold', () => {
      const look = lookAt([12, 0.5, 0.1]);
      expect([...look.cells]).toEqual([[2, true]]);
      expect(look.sentence).toMatch(
        /lowest p99 downtime where calculated spurious elections are at most one per day\.$/,
      );
      expect([...lookAt([12, 0.5, 0.1], p99, { ...DEFAULT_THRESHOLDS, perDay: 24 }).cells]).toEqual([
        [0, true],
      ]);
    });

    it('is absent, with an explanation, if all cells exceed the threshold', () => {
      expect(lookAt([12, 5, 2])).toEqual({
        cells: new Map(),
        name: '',
        sentence:
          'Nothing is outlined: there is no cell where calculated spurious elections are at most one per day.',
      });
      expect(lookAt([0, 0, 0]).sentence).toMatch(/lowest p99 downtime\.$/);
    });

    it('is, for that metric, the shortest timeout beyond which it stays within the threshold', () => {
      const look = lookAt([12, 0.5, 0.1], metricOf('calculatedSpurious', METRICS));
      expect([...look.cells]).toEqual([
        [2, true],
        [3, true],
      ]);
      expect(look.sentence).toMatch(/keeps the calculated spurious elections at or below one per day\.$/);
    });
  });
});
