import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { minMaxBuckets } from '../../../src/renderer/widgets/history/bucket';
import { lagOf } from '../../../src/renderer/widgets/history/commitLines';
import { valuesAt } from '../../../src/renderer/widgets/history/readings';
import { secondsAgo } from '../../../src/renderer/widgets/history/timeAxis';
import { termGroups } from '../../../src/renderer/widgets/history/termGroups';
import { labelled } from '../../../src/renderer/widgets/charts/markLabels';
import type { NodeSeries } from '../../../src/renderer/state/cluster/section';
import { Series } from '../../../src/renderer/state/cluster/series';

const series = (samples: readonly (readonly [number, number])[]): Series => {
  const made = new Series(4000);
  for (const [t, v] of samples) made.push(t, v);
  return made;
};

describe('the terms of many nodes', () => {
  const nodes = (terms: readonly Series[]): Map<number, NodeSeries> =>
    new Map(terms.map((term, i) => [i + 1, { term, commit: series([]) }]));
  const at = (lines: ReturnType<typeof termGroups>, x: number) =>
    lines.flatMap(({ node, points }) => {
      const y = points.findLast((point) => point.x <= x)?.y ?? NaN;
      return Number.isNaN(y) ? [] : [{ node, y }];
    });

  it('share one line while they agree, with an extra line for a node in a different term', () => {
    const same = () => series([[0, 4]]);
    const isolated = series([
      [0, 4],
      [2000, 7],
      [3000, 4],
    ]);
    const lines = termGroups(nodes([same(), same(), isolated, same()]), 0, 4000);
    expect(lines.map(({ node }) => node)).toEqual([null, 3]);
    expect(at(lines, -2.5)).toEqual([{ node: null, y: 4 }]);
    expect(at(lines, -1.5)).toEqual([
      { node: null, y: 4 },
      { node: 3, y: 7 },
    ]);
    expect(at(lines, 0)).toEqual([{ node: null, y: 4 }]);
  });

  it('have one line per side of a partition, and none for a node that is down', () => {
    const side = (term: number) => series([[0, term]]);
    const down = series([
      [0, 1],
      [1000, NaN],
    ]);
    const lines = termGroups(nodes([side(1), side(5), side(1), side(5), down]), 0, 2000);
    expect(at(lines, 0)).toEqual([
      { node: null, y: 5 },
      { node: null, y: 1 },
    ]);
    expect(lines.flatMap(({ points }) => points).filter(({ x }) => x === 0)).toHaveLength(2);
  });
});

describe('thinning a series for drawing', () => {
  it('keeps the minimum and maximum of each slice, in order', () => {
    const points = minMaxBuckets(
      series([
        [0, 5],
        [10, 9],
        [20, 1],
        [30, 4],
        [100, 7],
      ]),
      0,
      100,
      2,
    );
    expect(points).toEqual([
      { x: -0.09, y: 9 },
      { x: -0.08, y: 1 },
      { x: 0, y: 7 },
    ]);
  });

  it('keeps gaps, and carries no value across a gap', () => {
    const gap = series([
      [10, 3],
      [20, NaN],
      [60, 5],
      [61, NaN],
      [99, 1],
    ]);
    expect(minMaxBuckets(gap, 0, 100, 2)).toEqual([
      { x: -0.09, y: 3 },
      { x: -0.08, y: NaN },
      { x: -0.04, y: 5 },
      { x: -0.039, y: NaN },
      { x: -0.001, y: 1 },
    ]);
    expect(minMaxBuckets(gap, 30, 100, 2)[0]).toEqual({ x: -0.04, y: 5 });
  });

  it('extends the previous value to the edge', () => {
    expect(minMaxBuckets(series([[10, 3]]), 50, 100, 4)).toEqual([{ x: -0.05, y: 3 }]);
  });

  it('never loses an extreme and never gives more than two points a slice and one at the edge', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(20), fc.integer({ min: -99, max: 99 })), { minLength: 1 }),
        (gaps) => {
          let t = 0;
          const samples = gaps.map(([gap, v]) => [(t += gap), v] as const);
          const points = minMaxBuckets(series(samples), 0, t + 1, 10);
          const values = samples.map(([, v]) => v);
          expect(Math.max(...points.map((p) => p.y))).toBe(Math.max(...values));
          expect(Math.min(...points.map((p) => p.y))).toBe(Math.min(...values));
          expect(points.length).toBeLessThanOrEqual(21);
          expect([...points].sort((a, b) => a.x - b.x)).toEqual(points);
        },
      ),
    );
  });
});

describe('marks on the time axis', () => {
  it('are labelled from the newest backwards, as long as labels do not overlap', () => {
    const marks = [0, 30, 60, 65].map((x) => ({ x, label: String(x) }));
    const named = labelled(
      marks,
      (x) => x,
      () => 20,
      100,
    );
    expect([...named].map((m) => m.x)).toEqual([65, 30, 0]);
  });

  it('are unlabelled in a dense group, where labels would jump, but labelled when isolated', () => {
    const crowd = Array.from({ length: 20 }, (_, i) => 40 + 5 * i);
    const marks = [0, ...crowd, 200].map((x) => ({ x, label: String(x) }));
    const named = labelled(
      marks,
      (x) => x,
      () => 20,
      300,
    );
    expect([...named].map((m) => m.x)).toEqual([200, 135, 0]);
  });
});

describe('the readout at the cursor', () => {
  const nodes = new Map<number, NodeSeries>([
    [1, { term: series([[0, 2]]), commit: series([[0, 10]]) }],
    [2, { term: series([[0, 2]]), commit: series([[0, 7]]) }],
    [3, { term: series([[50, 3]]), commit: new Series(1) }],
  ]);

  it('shows which nodes had which value', () => {
    expect(valuesAt(nodes, 'term', 10)).toBe('2 everywhere');
    expect(valuesAt(nodes, 'term', 60)).toBe('3: C · 2: A B');
    expect(valuesAt(nodes, 'commit', 60, 1)).toBe('10: A …');
    expect(valuesAt(nodes, 'term', -5)).toBe('');
  });

  it('counts seconds back from now', () => {
    expect([secondsAgo(0), secondsAgo(-23.44)]).toEqual(['now', '−23.4 s']);
  });

  it('shows how far each node lags behind the most advanced one', () => {
    const lag = lagOf(nodes, 0, 100, 1);
    expect(lag.get(2)).toEqual([
      { x: -0.1, y: 3 },
      { x: 0, y: 3 },
    ]);
    expect(lag.get(3)?.map(({ y }) => y)).toEqual([NaN, NaN]);
  });
});
