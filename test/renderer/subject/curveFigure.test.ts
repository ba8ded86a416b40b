// @module-tag slow
import { expect, it } from 'vitest';
import { predictCurve } from '../../../src/lab/predict/choice/predictCurve';
import { MAXIMUM } from '../../../src/renderer/state/subject/curveStore';
import { scaleEndMs, snapped } from '../../../src/renderer/state/subject/timeoutScale';
import { curveFigure } from '../../../src/renderer/widgets/curve/curveFigure';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { scaleOf } from '../../../src/shared/figures/axis';

const range = (maxMs, minMs = 150) => ({ minMs, maxMs, heartbeatMs: 75 });
async function figureAt(maxMs) {
  const settings = { ...FIRST_SETTINGS, electionTimeoutMaxMs: maxMs };
  const line = await predictCurve({ settings, target: null, untilMs: 1000 });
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
