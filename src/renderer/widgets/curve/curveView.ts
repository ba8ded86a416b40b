import { roundTop } from '../../../shared/figures/axis';
import type { Layer } from '../../../shared/figures/layers';
import { plotSvg } from '../../../shared/figures/plot';
import { count, dayAndTime, duration, percentTick, plural, rate } from '../../basics/format';
import type { CurvePoint } from '../../state/subject/curveStore';
import type { CurveSample } from '../../state/subject/predictionStore';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import type { Point } from '../charts/bucket';

export interface Dot extends Point {
  readonly point: CurvePoint;
  /** Of the 95% confidence interval; null where too few trials bound it. */
  readonly low: number | null;
  readonly high: number | null;
  readonly label: string;
}

/** One metric along the curve's axis. */
export interface CurveView {
  readonly name: string;
  readonly line: readonly Point[];
  /** Lower and upper edge of the prediction's confidence band; empty without one. */
  readonly band: readonly [readonly Point[], readonly Point[]];
  readonly dots: readonly Dot[];
  readonly top: number;
  readonly tick: (value: number) => string;
}

function labelOf({ experiment: { cluster }, summary, startedAt }: CurvePoint, value: string): string {
  const range = `${cluster.electionTimeoutMinMs}–${cluster.electionTimeoutMaxMs} ms`;
  return `${range}: ${value}, ${plural(summary.trials, 'trial')}, ${dayAndTime(startedAt)}`;
}

export function rateView(samples: readonly CurveSample[], points: readonly CurvePoint[]): CurveView {
  const dots = points.map((point): Dot => {
    const { splitVoteRate } = point.summary;
    const { value, low, high } = splitVoteRate;
    return {
      point,
      x: point.ms,
      y: value ?? 0,
      low,
      high,
      label: labelOf(point, `split votes ${rate(splitVoteRate)}`),
    };
  });
  const edge = (side: 'low' | 'high') =>
    samples.map(({ ms, splitVotes }) => ({ x: ms, y: splitVotes[side] }));
  const highest = Math.max(0, ...edge('high').map(({ y }) => y), ...dots.map(({ high }) => high ?? 0));
  return {
    name: 'split-vote rate',
    line: samples.map(({ ms, splitShare }) => ({ x: ms, y: splitShare ?? 0 })),
    band: [edge('low'), edge('high')],
    dots,
    top: highest === 0 ? 1 : Math.min(1, roundTop(highest, 4)),
    tick: percentTick,
  };
}

/** Narrow ranges take many terms. The axis ends at this multiple of the best p99, so that the minimum is visible. */
const P99_HEADROOM = 4;

export function p99View(samples: readonly CurveSample[], points: readonly CurvePoint[]): CurveView {
  const dots = points.flatMap((point): Dot[] => {
    const { downtimeMs, downtimeIntervals } = point.summary;
    const { low = null, high = null } = downtimeIntervals?.p99 ?? {};
    const y = downtimeMs.p99;
    return y === null
      ? []
      : [{ point, x: point.ms, y, low, high, label: labelOf(point, `downtime p99 ${duration(y)}`) }];
  });
  const line = samples.flatMap(({ ms, p99Ms }) => (p99Ms === null ? [] : [{ x: ms, y: p99Ms }]));
  const values = line.map(({ y }) => y);
  const predicted = Math.min(Math.max(0, ...values), P99_HEADROOM * Math.min(...values));
  const highest = Math.max(predicted, ...dots.map(({ y }) => 1.05 * y));
  return {
    name: 'downtime p99, ms',
    line,
    band: [[], []],
    dots,
    top: roundTop(highest || 1000, 4),
    tick: count,
  };
}

/** Both metrics in one figure for print. */
export function curveFigure(
  rates: CurveView,
  p99: CurveView,
  { label, endMs, about }: { readonly label: string; readonly endMs: number; readonly about: string },
): string {
  const [low, high] = rates.band;
  const p99Dots = p99.dots.map(({ x, y }) => ({ x, y: (y / p99.top) * rates.top }));
  const layers: Layer[] = [
    { kind: 'band', low, high, colour: 'accent' },
    { kind: 'line', points: rates.line, colour: 'accent', dash: [5, 3] },
    { kind: 'line', points: p99.line, colour: 'warm', dash: [2, 3], onRight: true },
    {
      kind: 'whiskers',
      whiskers: rates.dots.map((dot) => ({ x: dot.x, low: dot.low ?? 0, high: dot.high ?? 1 })),
    },
    { kind: 'dots', points: rates.dots, shape: 'dot', size: 3.5, colour: 'accent' },
    { kind: 'dots', points: p99Dots, shape: 'square', colour: 'warm' },
  ];
  return plotSvg({
    width: 720,
    height: 360,
    heading: { title: 'Tuning curve', about },
    description: `Split-vote rate and p99 downtime by ${label}, with ${plural(rates.dots.length, 'measured point')}.`,
    x: { label: `${label}, ms`, min: 0, max: endMs, tick: String, ticks: 8 },
    y: { label: rates.name, min: 0, max: rates.top, tick: rates.tick },
    right: { label: p99.name, min: 0, max: p99.top, tick: p99.tick },
    layers,
    key: [
      { name: 'predicted rate', colour: 'accent', mark: 'dashed' },
      { name: 'measured rate, 95% CI', colour: 'accent', mark: 'dot' },
      { name: 'predicted p99', colour: 'warm', mark: 'dashed', dash: [2, 3] },
      { name: 'measured p99', colour: 'warm', mark: 'square' },
    ],
  });
}

function rowsOf(samples: readonly CurveSample[], points: readonly CurvePoint[]) {
  return [
    ...points.map(({ ms, summary }) => ({
      source: 'measured',
      ms,
      ...summary.splitVoteRate,
      p99Ms: summary.downtimeMs.p99,
    })),
    ...samples.map(({ ms, splitVotes, splitShare, p99Ms }) => ({
      source: 'predicted',
      ms,
      ...splitVotes,
      value: splitShare,
      p99Ms,
    })),
  ];
}

/** Everything that is drawn. @param column of the varied setting */
export function curveData(
  samples: readonly CurveSample[],
  points: readonly CurvePoint[],
  column: string,
): ChartPoints {
  return {
    columns: ['source', column, 'trials', 'split_vote_rate', 'low_95', 'high_95', 'downtime_p99_ms'],
    rows: rowsOf(samples, points).map(({ source, ms, n, value, low, high, p99Ms }) => [
      source,
      ms,
      n,
      value,
      low,
      high,
      p99Ms,
    ]),
  };
}

export function curveTable(
  samples: readonly CurveSample[],
  points: readonly CurvePoint[],
  label: string,
): TableData {
  return {
    head: ['source', label, 'split votes', 'p99'],
    rows: rowsOf(samples, points).map((row) => [row.source, `${row.ms} ms`, rate(row), duration(row.p99Ms)]),
  };
}
