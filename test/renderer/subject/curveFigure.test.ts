import { expect, it } from 'vitest';
import { predictCurve } from '../../../src/lab/predict/predictCurve';
import { MAXIMUM } from '../../../src/renderer/state/subject/curveStore';
import { curveFigure } from '../../../src/renderer/widgets/curve/curveFigure';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { scaleOf } from '../../../src/shared/figures/axis';

const range = (maxMs) => ({ minMs: 150, maxMs, heartbeatMs: 75 });
function figureAt(maxMs) {
  const settings = { ...FIRST_SETTINGS, electionTimeoutMaxMs: maxMs };
  const lines = predictCurve({ settings, target: null, untilMs: maxMs });
  const marks = { current: range(maxMs), recommended: range(500), target: null };
  return curveFigure({ axis: MAXIMUM, lines, points: [], ...marks, about: '' });
}
const pointOf = ({ layers }, name) => layers.find((layer) => layer.name === name).points[0];

it.each([151, 300, 15_000])(
  'the axis is the maximum timeout, and includes %i ms and the recommended one',
  (ms) => {
    const { x, ...plot } = figureAt(ms);
    expect(x.label).toBe('maximum timeout, ms');
    expect([pointOf(plot, 'current').x, pointOf(plot, 'recommended').x]).toEqual([ms, 500]);
    expect(x.min).toBeLessThan(Math.min(ms, 500));
    expect(x.max).toBeGreaterThan(Math.max(ms, 500));
    expect(scaleOf(x, 0, 1)(500)).toBeGreaterThan(0.2);
  },
);

it('a p99 that is 10% longer than the lowest is visibly higher', () => {
  const { beneath } = figureAt(300);
  const predicted = beneath.layers.flatMap(({ name, points }) => (name === 'predicted' ? points : []));
  const lowest = predicted.toSorted((a, b) => a.y - b.y)[0];
  const height = scaleOf(beneath.y, 0, 1);
  expect(lowest.x).toBe(500);
  expect(height(lowest.y)).toBeGreaterThan(0);
  expect(height(1.1 * lowest.y) - height(lowest.y)).toBeGreaterThan(0.12);
});
