// @module-tag slow
import { expect, it } from 'vitest';
import { predictCurve } from '../../../src/lab/predict/choice/predictCurve';
import { MAXIMUM } from '../../../src/renderer/state/subject/curveStore';
import { scaleEndMs, snapped } from '../../../src/renderer/state/subject/timeoutScale';
import { curveFigure } from '../../../src/renderer/state/subject/curveFigure';
import { wilson } from '../../../src/shared/basics/proportion';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { scaleOf } from '../../../src/shared/figures/axis';
import { usualSettings } from '../../../src/shared/systems/measured';

const range = (maxMs, minMs = 150) => ({ minMs, maxMs, heartbeatMs: 75 });
async function figureAt(maxMs) {
  const settings = { ...FIRST_SETTINGS, electionTimeoutMaxMs: maxMs };
  const line = await predictCurve({ settings, untilMs: 1000 });
  const marks = { current: range(maxMs), recommended: range(500), target: null };
  const colourOf = (timeouts) => (timeouts.maxMs === 500 ? 'node3' : 'accent');
  return curveFigure({
    axis: MAXIMUM,
    endMs: 1000,
    minMs: 150,
    line,
    points: [],
    ...marks,
    colourOf,
    about: '',
  });
}
const layerOf = ({ layers }, name) => layers.find((layer) => layer.name === name);

it('the curves have the slider’s scale, shade the fragile ranges, and mark two ranges in their colours', async () => {
  const figure = await figureAt(300);
  for (const panel of [figure, figure.beneath]) {
    expect(panel.x).toMatchObject({ label: 'maximum timeout, ms', min: 0, max: 1000 });
    expect(['fragile', '150–300 ms', '150–500 ms'].map((name) => layerOf(panel, name))).toMatchObject([
      { points: [{ x: 150 }, { x: 300 }] },
      { points: [{ x: 300 }], colour: 'accent' },
      { points: [{ x: 500 }], colour: 'node3' },
    ]);
  }
});

it.each([151, 900])('a current maximum of %i ms leaves the axes as they are', async (maxMs) => {
  const endsOf = ({ x, y, beneath }) => [x, y, beneath.y].map(({ min, max }) => [min, max]);
  expect(endsOf(await figureAt(maxMs))).toEqual(endsOf(await figureAt(300)));
});

it('a p99 that is 10% longer than the lowest is visibly higher', async () => {
  const { beneath } = await figureAt(300);
  const lowest = layerOf(beneath, 'predicted').points.toSorted((a, b) => a.y - b.y)[0];
  const height = scaleOf(beneath.y, 0, 1);
  expect(lowest.x).toBe(500);
  expect(height(lowest.y)).toBeGreaterThan(0);
  expect(height(1.1 * lowest.y) - height(lowest.y)).toBeGreaterThan(0.11);
});

/** Returns the points that the two curves pass through. */
function drawn(line, current, axis = MAXIMUM) {
  const marks = { current, recommended: null, target: null, colourOf: () => 'accent' };
  const figure = curveFigure({ axis, endMs: 2600, minMs: 150, line, points: [], ...marks, about: '' });
  const [rates, p99s] = [figure, figure.beneath].map((panel) => layerOf(panel, 'predicted').points);
  return { rates, p99s };
}
const sample = (maxMs, splits, crashes, [low, p99Ms, high] = [495, 500, 505]) => ({
  ...range(maxMs),
  crashes,
  splitVotes: wilson(splits, crashes),
  p99Ms,
  p99Interval: { low, high },
});
const xs = (points) => points.map(({ x }) => x);

// Each sample is a maximum, its split votes and its crashes. The current range ends at 500 ms.
it.each([
  [
    'a few split votes',
    ['400 20 2000', '500 50 20000', '600 7 2000', '700 1 2000', '800 4 2000'],
    [400, 500],
  ],
  ['a bound on the chart', ['400 100 400', '500 200 20000', '600 0 400'], [400, 500]],
  ['a fall that the table’s figure refutes', ['300 40 2000', '400 0 2000', '500 40 20000'], [300, 500]],
  ['a rise within chance', ['500 80 20000', '600 60 20000', '700 66 20000', '800 40 20000'], [500, 600, 800]],
  ['nothing of a steep fall', ['300 500 2000', '400 2 2000', '500 0 20000'], [300, 400, 500]],
  ['nothing of a rise beyond chance', ['400 400 20000', '500 800 20000'], [400, 500]],
  ['nothing that the table shows', ['400 40 2000', '500 1 400'], [400, 500]],
])('the split-vote curve leaves out %s', (_, samples, kept) => {
  const line = samples.map((text) => sample(...text.split(' ').map(Number)));
  expect(xs(drawn(line, range(500)).rates)).toEqual(kept);
});

it('the p99 curve turns only where a small sample differs beyond chance, and ignores a jump that may be chance', () => {
  const line = [
    sample(200, 500, 2000, [800, 860, 930]),
    sample(300, 1200, 20_000, [465, 470, 475]),
    sample(400, 50, 2000, [470, 515, 560]),
    sample(450, 200, 20_000, [430, 700, 720]),
    sample(500, 150, 20_000, [455, 460, 465]),
    sample(1000, 3, 2000, [720, 750, 780]),
  ];
  expect(xs(drawn(line, range(500)).p99s)).toEqual([200, 300, 500, 1000]);
});

const LAN = { nodes: 3, preVote: true, latency: { kind: 'uniform', minMs: 0.1, maxMs: 0.5 } } as const;
const BY_TIMEOUT = { label: 'election timeout', hasOwnMaximum: false, of: ({ minMs }) => minMs };

it.each([
  [{ ...FIRST_SETTINGS, ...LAN, electionTimeoutMinMs: 800, electionTimeoutMaxMs: 1000 }, undefined, MAXIMUM],
  [{ ...usualSettings('etcd'), ...LAN }, 'etcd', BY_TIMEOUT],
])(
  'on a LAN, the split votes of sketch %# and of its full curve only fall, through the table’s figures',
  async (settings, system, axis) => {
    for (const isSketch of [true, false]) {
      const line = await predictCurve({ settings, system, untilMs: 2000, isSketch });
      const own = line.find((one) => axis.of(one) === 1000);
      const { rates, p99s } = drawn(line, own, axis);
      expect(rates).toEqual(rates.toSorted((a, b) => b.y - a.y));
      expect(rates).toContainEqual({ x: 1000, y: Math.max(0.0005, own.splitVotes.value) });
      expect(p99s).toContainEqual({ x: 1000, y: own.p99Ms });
    }
  },
);

it.each([
  ['the first range alone', [range(300)], 0, 1000],
  ['a narrow range', [range(151), range(500)], 1000, 1000],
  ['a wide range', [range(950), range(500)], 1000, 1000],
  ['a range at its end', [range(1000), range(500)], 1000, 1600],
  ['a recommendation near its end', [range(300), range(900, 200)], 1000, 1600],
  ['a recommendation beyond it', [range(300), range(1200, 200)], 1000, 2000],
  ['far shorter ranges', [range(30, 15)], 1000, 100],
  ['the longest range', [range(60_000, 30_000)], 1000, 60_000],
])('with %s, the scale ends where every range can be reached', (_, ranges, beforeMs, endMs) => {
  expect(scaleEndMs(ranges, beforeMs)).toBe(endMs);
});

it('a dragged thumb takes the recommended value nearby, and a round one elsewhere', () => {
  expect([479, 522, 533, 0].map((ms) => snapped(ms, 1000, 500))).toEqual([500, 500, 535, 1]);
});
