import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { roundTop, ticksOf } from '../../../src/shared/figures/axis';
import { wilson } from '../../../src/shared/basics/proportion';
import { tableOf } from '../../../src/shared/figures/chartTable';
import { comparedFigure, splitRatesFigure } from '../../../src/shared/figures/comparedFigure';
import { downtimeFigure, type DowntimeFigure } from '../../../src/shared/figures/downtimeFigure';
import { FIGURE_16_PANELS, figure16Figure } from '../../../src/shared/figures/figure16Figure';
import { figureSvg } from '../../../src/shared/figures/figureSvg';
import { keyOf } from '../../../src/shared/figures/key';
import { darkRules, ink } from '../../../src/shared/figures/look';
import { mapColour } from '../../../src/shared/figures/mapColours';
import type { Figure, Plot } from '../../../src/shared/figures/plot';
import { splitRateFigure } from '../../../src/shared/figures/splitRateFigure';
import { pathThrough } from '../../../src/shared/figures/svg';
import { termsUsedFigure } from '../../../src/shared/figures/termsUsedFigure';
import { thesisWanFigure } from '../../../src/shared/figures/thesisWanFigure';
import { trialsFigure } from '../../../src/shared/figures/trialsFigure';
import { spreadOf } from '../../../src/shared/results/spread';
import { requireWellFormed } from '../../markup';

const tick = String;
const count = (svg: string, what: string) => svg.split(what).length - 1;

const namesIn = (plot: Plot) => keyOf(plot).map(({ name }) => name);

function svgOf(...given: Parameters<typeof figureSvg>): string {
  const svg = figureSvg(...given);
  requireWellFormed(svg);
  expect(svg).not.toMatch(/NaN|Infinity|undefined/);
  return svg;
}

const downtime = (downtimesMs: number[], more: Partial<DowntimeFigure> = {}) =>
  downtimeFigure({ name: 'measured', spread: spreadOf(downtimesMs, downtimesMs.length), ...more });

describe('an axis', () => {
  it('has round ticks within its ends, whatever those are', async () => {
    const ends = fc.tuple(
      fc.double({ min: 0, max: 1e6, noNaN: true }),
      fc.double({ min: 1e-3, max: 1e6, noNaN: true }),
    );
    await fc.assert(
      fc.property(ends, ([min, span]) => {
        const axis = { label: '', min, max: min + span, tick };
        const ticks = ticksOf(axis);
        expect(ticks.length).toBeLessThanOrEqual(7);
        const slack = span * 1e-6;
        for (const value of ticks) {
          expect(value).toBeGreaterThanOrEqual(min - slack);
          expect(value).toBeLessThanOrEqual(min + span + slack);
        }
      }),
    );
  });

  it('of whole numbers has no fractional ticks', () => {
    expect(ticksOf({ label: '', min: 0, max: 2.12, tick, whole: true })).toEqual([0, 1, 2]);
  });

  it.each([
    [589, 600],
    [0.0687, 0.08],
    [100, 100],
  ])('from zero that holds %d ends at %d', (highest, top) => {
    expect(roundTop(highest)).toBeCloseTo(top, 9);
  });
});

describe('the downtime figure', () => {
  const downtimesMs = Array.from({ length: 100 }, (_, i) => 150 + i);

  it('has one bar for each bin, its band and both curves', () => {
    const chart = downtime(downtimesMs, { predictedMs: [140, 190, 260], bandHalfWidth: 0.1 });
    expect(namesIn(chart)).toEqual(['measured', 'predicted']);
    const svg = svgOf(chart);
    expect(svg).toContain('Downtime of 100 trials');
    // The legend has one more of each.
    expect([count(svg, 'fill-opacity="0.32"'), count(svg, 'fill-opacity="0.16"')]).toEqual([21, 2]);
  });

  it('shows an empty half second before anything is known', () => {
    const chart = downtime([]);
    expect(chart.x).toMatchObject({ min: 0, max: 500 });
    expect([namesIn(chart), tableOf(chart).rows, chart.data().rows]).toEqual([[], [], []]);
    svgOf(chart);
  });

  it.each([[[300.6]], [[0]], [[0, 0, 0]]])('has an axis at least 5 ms wide for the downtimes %j', (alone) => {
    const { min, max } = downtime(alone).x;
    expect(max - min).toBeGreaterThanOrEqual(5);
    expect(min).toBeLessThanOrEqual(alone[0]!);
    expect(max).toBeGreaterThanOrEqual(alone[0]!);
  });

  it('keeps the curve below one when trials were capped, in the picture, the table and the CSV', () => {
    const chart = downtime([], { spread: spreadOf([100, 200, 300], 4) });
    expect(chart.layers.findLast(({ kind }) => kind === 'line')!.points.at(-1)).toEqual({ x: 300, y: 0.75 });
    expect(tableOf(chart).head).toEqual(['downtime, ms', 'trials per 10 ms', 'measured']);
    expect(tableOf(chart).rows.at(-1)).toEqual(['310 ms', '1', '75.0%']);
    expect(Object.keys(chart.data().columns)).toEqual([
      'curve',
      'downtime_ms',
      'share_at_or_below',
      'bin_from_ms',
      'bin_to_ms',
      'bin_share',
      'bin_trials',
    ]);
    expect(
      chart
        .data()
        .rows.filter((row) => row[6] !== 0)
        .map((row) => row.join()),
    ).toEqual([
      'measured,100,0,,,,',
      'measured,100,0.25,,,,',
      'measured,200,0.5,,,,',
      'measured,300,0.75,,,,',
      'measured bins,110,0.25,100,110,0.25,1',
      'measured bins,210,0.5,200,210,0.25,1',
      'measured bins,310,0.75,300,310,0.25,1',
    ]);
  });

  it('fits all measured downtimes, but not the extreme tail of the prediction', () => {
    const predictedMs = [...Array.from({ length: 999 }, (_, i) => 150 + i / 10), 9000];
    const { x } = downtime([400], { predictedMs });
    expect([x.min, x.max]).toEqual([150, 400]);
  });

  it('escapes user-supplied text', () => {
    const svg = svgOf(downtime(downtimesMs), {
      title: '<script>alert("1")</script>',
      about: 'a & b',
      sources: () => [],
    });
    expect(svg).toContain('&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;');
    expect(svg).not.toContain('<script');
  });
});

describe('the split-vote figure', () => {
  const of = (rates: ReturnType<typeof wilson>[], predicted: number | null = null) =>
    splitRateFigure({ name: 'measured', rates, trials: rates.at(-1)?.n ?? 0, predicted });

  it('shows the cumulative rate, its confidence interval and the prediction', () => {
    const chart = of([wilson(1, 1), wilson(1, 2), wilson(1, 4)], 0.052);
    expect(namesIn(chart)).toEqual(['measured', 'predicted']);
    expect(tableOf(chart).head).toEqual(['trials', '95% CI', 'predicted', 'measured']);
    expect(tableOf(chart).rows[2]).toEqual(['2', '9.5–90.5%', '5.2%', '50.0%']);
    svgOf(chart);
    svgOf(of([]));
  });

  it('stays drawable after very many trials', () => {
    const { layers } = of(Array.from({ length: 100_000 }, (_, i) => wilson(1, i + 1)));
    expect(Math.max(...layers.map(({ points }) => points.length))).toBe(300);
  });

  it.each([
    [[], null, 0.02],
    [[], 0.052, 0.2],
    [[wilson(6, 100)], 0.052, 0.2],
    [[wilson(90, 100)], null, 1],
  ])('has room for the interval of %j and a prediction of %s', (rates, predicted, top) => {
    expect(of(rates, predicted).y.max).toBeCloseTo(top, 6);
  });
});

describe('other figures:', () => {
  it('the terms-used figure also describes each share in text', () => {
    const shares = [9, 1].map((successes, i) => ({ terms: i + 1, share: wilson(successes, 10) }));
    expect(svgOf(termsUsedFigure(shares))).toContain('Terms used by 10 trials: 1 in 90.0%, 2 in 10.0%');
  });

  it('trials are distinguished by shape, and the legend lists only the kinds present', () => {
    const trial = { place: 1, downtimeMs: 200, split: false, clean: true };
    expect(namesIn(trialsFigure([trial]))).toEqual(['trial']);
    const all = trialsFigure([
      trial,
      { ...trial, split: true },
      { ...trial, clean: false },
      { ...trial, downtimeMs: null },
    ]);
    expect(namesIn(all)).toEqual(['trial', 'with a split vote', 'contaminated']);
    svgOf(all);
  });

  it('lines are dashed, marks are labelled, and a second panel is drawn below', () => {
    const axis = { label: 's', min: 0, max: 9, tick };
    const plot: Plot = {
      description: 'Terms',
      height: 200,
      x: axis,
      y: axis,
      layers: [
        { kind: 'marks', colour: 'warm', points: [{ x: 3, label: 'crash A' }] },
        { kind: 'line', colour: 'node2', dash: [2, 2], points: [1, 2].map((x) => ({ x, y: x })) },
      ],
    };
    const svg = svgOf({ ...plot, beneath: plot });
    expect([count(svg, 'stroke-dasharray="2 2"'), count(svg, 'crash A')]).toEqual([2, 2]);
    expect(svg).toContain('viewBox="0 0 720 400"');
  });

  it('lines have gaps where their points do', () => {
    const points = [
      { x: 0, y: 1 },
      { x: 2, y: NaN },
      { x: 4, y: 3 },
      { x: 5, y: 3 },
    ];
    expect(pathThrough(points)).toBe('M0 1M4 3L5 3');
    expect(pathThrough(points, true)).toBe('M0 1H2M4 3H5V3');
  });
});

describe('comparison figures', () => {
  const run = (name: string) => ({
    runId: name,
    name,
    label: name,
    trials: 2,
    steps: spreadOf([150, 300], 2).steps,
    bandHalfWidth: 0.2,
  });

  it('give each run a curve, a band and a name in its own style', () => {
    const svg = svgOf(comparedFigure([run('Narrow'), run('Wide')]));
    for (const text of ['>Narrow<', '>Wide<', ink('accent'), ink('warm')]) expect(svg).toContain(text);
    // Two of the bands are in the legend.
    expect(count(svg, 'fill-opacity="0.16"')).toBe(4);
    svgOf(comparedFigure([]));
  });

  it.each([
    [0, 0, 6],
    [150, 142, 158],
  ])('have an axis of several steps if all curves rise at %d', (x, min, max) => {
    expect(comparedFigure([{ ...run('A'), steps: [{ x, y: 1 }] }]).x).toMatchObject({ min, max });
  });

  it('wrap many long names, and add rows for them without shrinking the plot', () => {
    const heightOf = (svg: string) => Number(/height="(\d+)"/.exec(svg)?.[1]);
    const svg = svgOf(
      comparedFigure(Array.from({ length: 12 }, (_, i) => run(`${i} ${'a very long name '.repeat(6)}`))),
    );
    expect(count(svg.slice(svg.indexOf('</title>')), 'name')).toBe(12 * 6);
    expect(heightOf(svg)).toBe(heightOf(svgOf(comparedFigure([run('A')]))) + 11 * 18);
  });

  it('show a rate with its interval on each row, and only the name if the rate is unknown', () => {
    const chart = splitRatesFigure([
      { runId: 'a', name: 'Narrow', label: 'Narrow', splitVoteRate: wilson(10, 100) },
      { runId: 'b', name: 'Empty', label: 'Empty', splitVoteRate: wilson(0, 0) },
    ]);
    expect(svgOf(chart)).toContain('>Empty<');
    expect(count(svgOf(chart), '<circle')).toBe(1);
    expect(tableOf(chart).rows.map((row) => row.join())).toEqual([
      'Narrow,a,100,10,10.0%,5.5%,17.4%',
      'Empty,b,0,0,n/a,n/a,n/a',
    ]);
  });

  it('show the published wide-area means, both before and after ours are simulated', () => {
    const simulated = { mean: 431, low: 429, high: 433 };
    const ours = {
      failed: 0,
      publishedMeanMs: 430,
      elections: 10,
      simulated,
      meanDifference: 0,
      within: true,
      verdict: 'reproduced' as const,
    };
    expect(namesIn(thesisWanFigure([null, null, null]))).toEqual(['published ± 4%']);
    const after = thesisWanFigure([ours, null, null]);
    expect(after.data().rows[1]).toEqual([0, 'ours', 431, 429, 433]);
    expect(svgOf(after)).toContain('ours, with 95% CI');
  });

  it('show the marks of Figure 16, also on a logarithmic axis', () => {
    const [upper, lower] = FIGURE_16_PANELS.map((panel) => figure16Figure(panel, []));
    expect(svgOf(upper!)).toContain('1000 s');
    // One of the circles is in the legend.
    expect(count(svgOf(upper!), '<circle')).toBe(9);
    expect(namesIn(lower!)).toEqual(['12–24 ms', '25–50 ms', '50–100 ms', '100–200 ms', '150–300 ms']);
  });
});

describe('a heatmap', () => {
  const axis = (n: number) => ({
    label: 'latency, ms',
    values: Array.from({ length: n }, (_, i) => String(i)),
  });
  const map = (columns: number, rows: number, titles: (string | null)[] = [null]): Figure => ({
    description: 'map',
    key: [],
    columns: axis(columns),
    rows: axis(rows),
    panels: titles.map((title) => ({
      title,
      cells: axis(rows).values.map((_, row) =>
        axis(columns).values.map((__, id) => ({ id, words: '', colour: mapColour(row / rows), text: '5%' })),
      ),
    })),
  });

  it('has a cell for each pair, with its number where there is room', () => {
    expect(count(svgOf(map(4, 3)), '5%')).toBe(12);
    expect(count(svgOf(map(60, 3)), '5%')).toBe(0);
  });

  it('has a small panel for each value of a third setting', () => {
    const titles = ['loss 0%', 'loss 1%', 'loss 5%', 'loss 9%'];
    for (const title of titles) expect(svgOf(map(3, 2, titles))).toContain(title);
  });
});

it('every colour of a figure has a dark-theme counterpart', () => {
  const rules = darkRules('figure');
  const svg = svgOf(downtime([1, 2], { predictedMs: [1], bandHalfWidth: 0.2 }));
  for (const [, paint] of svg.matchAll(/(?:fill|stroke)="(#[0-9a-f]+)"/g))
    expect(rules).toContain(`"${paint!}"`);
});

it('a picture draws a marker in each corner of its plot whole', () => {
  const axis = { label: '', min: 0, max: 1, tick };
  const points = [0, 1].flatMap((x) => [0, 1].map((y) => ({ x, y })));
  const layers = [{ kind: 'dots', points, shape: 'dot', colour: 'ink', size: 8 }] as const;
  const svg = svgOf({ description: '', height: 200, x: axis, y: axis, layers });
  const [left = NaN, top = NaN, width = NaN, height = NaN] = /<svg x=[^>]*viewBox="([^"]*)"/
    .exec(svg)![1]!
    .split(' ')
    .map(Number);
  const margins = [...svg.matchAll(/<circle cx="([^"]*)" cy="([^"]*)"/g)].map(([, x, y]) =>
    Math.min(Number(x) - left, left + width - Number(x), Number(y) - top, top + height - Number(y)),
  );
  expect(margins.map((px) => px > 8)).toEqual([true, true, true, true]);
});

it('a picture has the first paragraph of its own caption above the chart, and room for the others below', () => {
  const axis = { label: 'axis', min: 0, max: 1, tick: () => '' };
  const plot = { description: '', height: 200, x: axis, y: axis, layers: [] };
  const heading = { title: 'Title', about: 'Unused.', sources: () => [] };
  const svgs = [['First.'], ['First.', 'Second.']].map((all) =>
    svgOf(plot, { ...heading, caption: () => all }),
  );
  const [short, long] = svgs.map((svg) => Number(/height="(\d+)"/.exec(svg)![1]));
  expect(svgs[1]).toMatch(/Title.*First\..*axis.*Second\./s);
  expect(long - short).toBeGreaterThan(16);
});
