import { inSeries } from '../../../shared/basics/format';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/timeouts';
import { curveFigure, type Curve, type CurveAxis } from './curveFigure';

interface Drawn extends Pick<Curve, 'axis' | 'setup' | 'target' | 'endMs' | 'line' | 'colourOf'> {
  /** The minimum and heartbeat of the curve. */
  readonly timing: Timeouts;
  /** Measured ranges with the current switches, of which those on the curve are drawn. */
  readonly pools: Curve['points'];
  readonly current: Timeouts;
  readonly advised: Timeouts | null;
  readonly fragileWidthMs: number;
}

/** Whether a range lies on the curve that has this minimum and heartbeat. */
export function hasTiming(range: Timeouts, { minMs, heartbeatMs }: Timeouts, axis: CurveAxis): boolean {
  return range.heartbeatMs === heartbeatMs && (!axis.hasOwnMaximum || range.minMs === minMs);
}

/** Returns the lowest maximum that is not fragile. */
export const fragileUntilMs = (minMs: number, fragileWidthMs = 0): number =>
  minMs + Math.min(minMs, fragileWidthMs);

/** Builds the tuning curve with the ranges that lie on it. `held` names what it keeps constant and a reader could mistake. */
export function curveChart({ timing, pools, current, advised, fragileWidthMs, ...curve }: Drawn) {
  const { minMs, heartbeatMs } = timing;
  const onCurve = (range: Timeouts | null) => (range && hasTiming(range, timing, curve.axis) ? range : null);
  const held = [
    ...(curve.axis.hasOwnMaximum ? [`minimum ${minMs} ms`] : []),
    ...(heartbeatMs === current.heartbeatMs ? [] : [`heartbeat ${heartbeatMs} ms`]),
  ];
  const figure = curveFigure({
    ...curve,
    minMs,
    fragileUntilMs: fragileUntilMs(minMs, fragileWidthMs),
    points: pools.filter(({ experiment }) => onCurve(timeoutsOf(experiment.cluster))),
    current: onCurve(current),
    recommended: onCurve(advised),
    about: `With ${inSeries(['no faults', ...held])}`,
  });
  return { ...figure, held };
}
