import { roundTop, type Axis } from '../../../shared/figures/axis';
import type { Bounds, Chart, Layer, Plot } from '../../../shared/figures/plot';
import type { Point } from '../../../shared/figures/svg';
import {
  count,
  dayAndTime,
  duration,
  percent,
  percentTick,
  plural,
  rangeInWords,
  rate,
} from '../../basics/format';
import type { CurvePoint } from '../../state/subject/curveStore';
import type { CurveSample } from '../../state/subject/predictionStore';

/** A measured point with its 95% confidence interval. */
interface Dot extends Point, Bounds {
  readonly point: CurvePoint;
  readonly label: string;
}

export interface CurvePanel extends Plot {
  readonly dots: readonly Dot[];
}

interface Curve {
  readonly samples: readonly CurveSample[];
  readonly points: readonly CurvePoint[];
  /** The varied setting: its name, its CSV column, the end of its axis and its current value. */
  readonly label: string;
  readonly column: string;
  readonly endMs: number;
  readonly markerMs: number;
  /** The highest acceptable rate; null for none. */
  readonly target: number | null;
  /** The other settings. */
  readonly about: string;
}

/** Narrow ranges take many terms. The axis ends at this multiple of the best p99, so that the minimum is visible. */
const P99_HEADROOM = 4;

/** The split-vote rate and the p99 downtime by the timeout range: predicted, and wherever they were measured. */
export function curveFigure(curve: Curve): Chart<CurvePanel & { readonly beneath: CurvePanel }> {
  const { samples, points, label, column, about } = curve;
  return {
    ...ratePanel(curve),
    beneath: p99Panel(curve),
    title: 'Tuning curve',
    about,
    description: `Split-vote rate and p99 downtime by ${label}: ${plural(points.length, 'measured point')}.`,
    data: () => ({
      columns: {
        source: String,
        [column]: String,
        trials: count,
        split_vote_rate: percent,
        low_95: percent,
        high_95: percent,
        downtime_p99_ms: duration,
      },
      rows: [
        ...points.map(
          ({
            ms,
            summary: {
              splitVoteRate: { n, value, low, high },
              downtimeMs,
            },
          }) => ['measured', ms, n, value, low, high, downtimeMs.p99],
        ),
        ...samples.map(({ ms, splitVotes: { n, low, high }, splitShare, p99Ms }) => [
          'predicted',
          ms,
          n,
          splitShare,
          low,
          high,
          p99Ms,
        ]),
      ],
    }),
  };
}

function ratePanel(curve: Curve): CurvePanel {
  const dots = curve.points.map((point) => {
    const { splitVoteRate } = point.summary;
    return dotOf(
      point,
      { ...splitVoteRate, y: splitVoteRate.value ?? 0 },
      `split votes ${rate(splitVoteRate)}`,
    );
  });
  const { target, endMs } = curve;
  const min = 10 ** Math.floor(Math.log10(target ?? 0.01) - 1 + 1e-9);
  // A logarithmic axis has no 0, so lower values lie on its lower end.
  const onAxis = dots.map((dot) => ({
    ...dot,
    y: Math.max(min, dot.y),
    low: Math.max(min, dot.low),
    high: Math.max(min, dot.high),
  }));
  const predicted = curve.samples.map(({ ms, splitShare }) => ({
    x: ms,
    y: Math.max(min / 2, splitShare ?? 0),
  }));
  const y = { label: 'split-vote rate', min, max: 1, tick: percentTick, logarithmic: true };
  if (target === null) return panelOf(curve, y, predicted, onAxis);
  const points = [0, endMs].map((x) => ({ x, y: target }));
  return panelOf(curve, y, predicted, onAxis, [
    { kind: 'line', name: `target ${percentTick(target)}`, points, colour: 'good', width: 1.6 },
  ]);
}

function p99Panel(curve: Curve): CurvePanel {
  const predicted = curve.samples.flatMap(({ ms, p99Ms }) => (p99Ms === null ? [] : [{ x: ms, y: p99Ms }]));
  const values = predicted.map(({ y }) => y);
  const measured = curve.points.map(({ summary }) => 1.05 * (summary.downtimeMs.p99 ?? 0));
  const highest = Math.max(Math.min(Math.max(0, ...values), P99_HEADROOM * Math.min(...values)), ...measured);
  const max = roundTop(highest || 1000, 4);
  const dots = curve.points.flatMap((point) => {
    const y = point.summary.downtimeMs.p99;
    const { low, high } = point.summary.downtimeIntervals?.p99 ?? {};
    // An interval without an upper bound runs off the top of the plot.
    return y === null
      ? []
      : dotOf(point, { y, low: low ?? 0, high: high ?? 2 * max }, `downtime p99 ${duration(y)}`);
  });
  return panelOf(curve, { label: 'downtime p99, ms', min: 0, max, tick: count }, predicted, dots);
}

function panelOf(
  curve: Curve,
  y: Axis,
  predicted: readonly Point[],
  dots: readonly Dot[],
  behind: readonly Layer[] = [],
): CurvePanel {
  const { label, endMs, markerMs } = curve;
  return {
    description: y.label,
    height: 240,
    x: { label: `${label}, ms`, min: 0, max: endMs, tick: String, ticks: 8 },
    y,
    dots,
    layers: [
      ...behind,
      { kind: 'line', name: 'predicted', points: predicted, colour: 'soft', dash: [4, 3], width: 1.6 },
      { kind: 'marks', name: `now ${markerMs} ms`, points: [{ x: markerMs, label: '' }], colour: 'warm' },
      { kind: 'whiskers', points: dots, colour: 'accent' },
      {
        kind: 'dots',
        name: 'measured, 95% CI',
        points: dots,
        shape: 'dot',
        hollow: true,
        size: 4,
        colour: 'accent',
      },
    ],
  };
}

function dotOf(point: CurvePoint, { y, low, high }: Pick<Dot, 'y' | 'low' | 'high'>, value: string): Dot {
  const { experiment, summary, startedAt, ms } = point;
  return {
    point,
    x: ms,
    y,
    low,
    high,
    label: `${rangeInWords(experiment.cluster)}: ${value}, ${plural(summary.trials, 'trial')}, ${dayAndTime(startedAt)}`,
  };
}
