import { sum } from 'simple-statistics';
import { expect, it } from 'vitest';
import { tableOf } from '../../../src/shared/figures/chartTable';
import { downtimeShares } from '../../../src/shared/figures/downtimeShares';
import { keyOf } from '../../../src/shared/figures/key';
import { spreadOf } from '../../../src/shared/results/spread';

const named = (name, downtimesMs, trials = downtimesMs.length) => ({
  name,
  label: name,
  colour: name === 'own' ? ('node4' as const) : ('warm' as const),
  spread: spreadOf(downtimesMs, trials),
});
const evenly = (n, fromMs: number, toMs) =>
  Array.from({ length: n }, (_, i) => fromMs + ((toMs - fromMs) * i) / n);
const shares = (downtimesMs, more = {}) =>
  downtimeShares({
    ...named('own', downtimesMs),
    rivals: [],
    predictedMs: [],
    pinned: [],
    manualMs: [],
    manualRange: 'own',
    ...more,
  });
const namesIn = (chart) => keyOf(chart).map(({ name }) => name);
const heights = (layer) => layer.points.map(({ y }) => y);

it('two samples of one distribution have the same heights, whatever their sizes', () => {
  const { chart, bins } = shares(evenly(100, 200, 400), { rivals: [named('rival', evenly(500, 200, 400))] });
  const [bars, outline] = chart.layers.map(heights);
  expect(sum(bars)).toBeCloseTo(1);
  expect(outline.filter((_, i) => i % 2 === 0)).toEqual(bars.map((y) => expect.closeTo(y, 6)));
  expect(sum([...bins.counts])).toBe(100);
});

it('trials that hit their time cap are missing from the shares', () => {
  const { chart } = shares([], named('own', [100, 200, 300], 4));
  expect(sum(heights(chart.layers[0]))).toBeCloseTo(0.75);
});

it('the prediction is drawn until there are two measured ranges', () => {
  const predictedMs = evenly(100, 150, 300);
  expect(namesIn(shares([], { predictedMs }).chart)).toEqual(['own, predicted']);
  expect(namesIn(shares([200], { predictedMs }).chart)).toEqual(['own, measured', 'own, predicted']);
  expect(namesIn(shares([200], { predictedMs, rivals: [named('rival', [250])] }).chart)).toEqual([
    'own, measured',
    'rival, measured',
  ]);
});

it('a range’s bars and its prediction have that range’s colour, and its rival has another', () => {
  const coloursIn = ({ chart }) =>
    chart.layers.flatMap(({ name, colour, points }) => (points.length === 0 ? [] : `${name}: ${colour}`));
  const [predictedMs, rival] = [evenly(100, 150, 300), named('rival', [250])];
  expect(coloursIn(shares([200], { predictedMs }))).toEqual([
    'own, measured: node4',
    'own, predicted: node4',
  ]);
  expect(coloursIn(shares([], { predictedMs, rivals: [rival] }))).toEqual([
    'rival, measured: warm',
    'own, predicted: node4',
  ]);
});

it('the axis fits small samples whole, but not the extreme tail of a large one', () => {
  const { x } = shares([400], { predictedMs: [...evenly(999, 150, 250), 9000] }).chart;
  expect([x.min, x.max]).toEqual([150, 400]);
  const { chart } = shares([150, 200], { pinned: [named('WAN', [800, 900, 1000])] });
  expect([chart.x.max, namesIn(chart)]).toEqual([1000, ['own, measured', 'WAN']]);
});

it('a manual election that is far longer than the others is marked at the end of the axis', () => {
  const { chart } = shares([150, 200], { manualMs: [60_000, 250] });
  expect(chart.x.max).toBeLessThan(300);
  expect(chart.layers.slice(-2).map(({ points }) => points)).toMatchObject([
    [{ x: 250 }],
    [{ x: chart.x.max }],
  ]);
});

it('the CSV lists the distribution function of both ranges', () => {
  const { columns, rows } = shares([100], { rivals: [named('150–300 ms', [200])] }).chart.data();
  expect(Object.keys(columns)).toEqual([
    'curve',
    'downtime_ms',
    'share_at_or_below',
    'bin_from_ms',
    'bin_to_ms',
    'bin_share',
    'bin_trials',
  ]);
  expect(rows.filter((row) => row[3] === null).map((row) => row.slice(0, 3).join())).toEqual([
    'measured,100,0',
    'measured,100,1',
    '150–300 ms,200,0',
    '150–300 ms,200,1',
  ]);
});

it('the table has each range’s share in the same bin', () => {
  const { head, rows } = tableOf(shares([101, 199], { rivals: [named('rival', [102])] }).chart);
  expect([head, rows[0]]).toEqual([
    ['downtime', 'own', 'rival'],
    ['100 to 105 ms', '50.0%', '100%'],
  ]);
});

it('the CSV has the bins that are drawn for both ranges', () => {
  const { chart } = shares([101, 102, 103, 151], { rivals: [named('150–300 ms', [199])] });
  expect(
    chart
      .data()
      .rows.filter((row) => row[5] > 0)
      .map((row) => row.join()),
  ).toEqual([
    'measured bins,105,0.75,100,105,0.75,3',
    'measured bins,155,1,150,155,0.25,1',
    '150–300 ms bins,200,1,195,200,1,1',
  ]);
});

it('the CSV counts no trials in bins that come from a thinned distribution', () => {
  const all = Array.from({ length: 5000 }, (_, i) => 100 + Math.sqrt(i));
  const bins = shares(all)
    .chart.data()
    .rows.filter(([curve]) => curve === 'measured bins');
  expect(new Set(bins.map((row) => row[6]))).toEqual(new Set([null]));
  for (const [, , , from, to, share] of bins)
    expect(Math.abs(share - all.filter((ms) => ms >= from && ms < to).length / 5000)).toBeLessThan(0.002);
});

it('the axis reaches the median of every rival, but not all of a long tail', () => {
  const rivals = [
    named('slow', evenly(100, 1000, 1200)),
    named('unstable', [...evenly(90, 200, 400), ...evenly(10, 20_000, 30_000)]),
  ];
  const { x } = shares(evenly(100, 200, 400), { rivals }).chart;
  expect(x.max).toSatisfy((ms) => ms >= 1200 && ms <= 3000);
});
