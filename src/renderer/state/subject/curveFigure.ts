import { roundBetween } from '../../../shared/basics/roundNumbers';
import { niceStep } from '../../../shared/basics/histogram';
import type { Axis } from '../../../shared/figures/axis';
import type { ColourName } from '../../../shared/figures/look';
import type { Chart, Layer, Plot, Source } from '../../../shared/figures/plot';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import type { CurveSample } from '../../../shared/predict/curve';
import { count, duration, percent, percentTick, plural, rangeInWords } from '../../basics/format';
import type { Pool } from '../../../shared/pools/pool';
import { testedByPrediction, type Setup } from '../../../shared/pools/setup';
import { trendOf, type Estimate } from './trend';

export interface CurveAxis {
  readonly label: string;
  /** False for a system that derives its range from one timeout. */
  readonly hasOwnMaximum: boolean;
  readonly of: (timeouts: Timeouts) => number;
}

export interface Curve {
  readonly axis: CurveAxis;
  /** The end of the slider's scale, which the axis of maximum timeouts shares. */
  readonly endMs: number;
  /** The minimum timeout that all samples, points and marks have, if the axis is the maximum. */
  readonly minMs: number;
  /** The lowest maximum that is not fragile. Defaults to twice the minimum. */
  readonly fragileUntilMs?: number;
  readonly line: readonly CurveSample[];
  readonly points: readonly Pick<Pool, 'experiment' | 'summary'>[];
  /** The current range and the advised one; null for a range that is not on this curve. */
  readonly current: Timeouts | null;
  readonly recommended: Timeouts | null;
  readonly colourOf: (timeouts: Timeouts) => ColourName;
  /** The goal for the split-vote rate, or null. */
  readonly target: number | null;
  /** The cluster that the line is predicted for, with any timeouts. */
  readonly setup: Setup;
  /** Description of the settings that the curve holds constant, shown as the chart's subtitle. */
  readonly about: string;
}

/** Extracts a measured value and its 95% confidence interval from a run summary, or null if unavailable. */
type Reading = (summary: Pool['summary']) => { y: number; low: number; high: number } | null;

/** The downtime axis extends to this multiple of the lowest p99, or further to include measured points. */
const P99_HEADROOM = 1.5;
/** An axis whose ends differ by more than this factor is logarithmic. */
const LOGARITHMIC_FROM = 8;
/** A rate from this many split votes is precise enough for a logarithmic axis. */
const PRECISE_SPLITS = 10;
/** A p99 is precise with this many crashes, unless its interval spans the jump at 1% split votes. */
const PRECISE_P99 = { crashes: 10_000, highToLow: 1.1 };

export function curveFigure(curve: Curve): Chart<Plot & { readonly beneath: Plot }> {
  const { axis, line, points, setup, about } = curve;
  const sources = (): Source[] => [
    ...points.map(({ experiment, summary }) => ({ experiment, trials: summary.trials })),
    ...line.map((sample) => testedByPrediction({ ...setup, settings: withTimeouts(setup.settings, sample) })),
  ];
  return {
    ...ratePanel(curve),
    beneath: p99Panel(curve),
    title: 'Tuning curve',
    about,
    sources,
    description: `Split-vote rate and p99 downtime by ${axis.label}: ${plural(points.length, 'measured point')}.`,
    data: () => {
      const rowOf = (
        source: string,
        sample: Omit<CurveSample, 'splitVotes' | 'p99Interval'>,
        rate: (number | null)[],
      ) => {
        const { minMs, maxMs, crashes, p99Ms } = sample;
        const varied = axis.hasOwnMaximum ? maxMs - minMs : minMs;
        return [
          source,
          Number(varied.toPrecision(12)),
          crashes,
          ...rate,
          p99Ms,
          rangeInWords({ minMs, maxMs }),
        ];
      };
      return {
        columns: {
          source: String,
          [axis.hasOwnMaximum ? 'timeout_width_ms' : 'election_timeout_min_ms']: String,
          trials: count,
          split_vote_rate: percent,
          low_95: percent,
          high_95: percent,
          downtime_p99_ms: duration,
          range: String,
        },
        rows: [
          ...points.map(({ experiment, summary: { splitVoteRate: rate, downtimeMs } }) => {
            const sample = { ...timeoutsOf(experiment.cluster), crashes: rate.n, p99Ms: downtimeMs.p99 };
            return rowOf('measured', sample, [rate.value, rate.low, rate.high]);
          }),
          ...line.map(({ splitVotes: { value, low, high }, ...one }) =>
            rowOf('predicted', one, [value, low, high]),
          ),
        ],
        tested: sources(),
      };
    },
  };
}

function ratePanel(curve: Curve): Plot {
  const { target } = curve;
  const min = 10 ** Math.floor(Math.log10(target ?? 0.01) - 1 + 1e-9);
  // A logarithmic axis has no 0, so clamp lower values to the axis minimum.
  const reading: Reading = ({ splitVoteRate: { value, low, high } }) => ({
    y: Math.max(min, value ?? 0),
    low: Math.max(min, low),
    high: Math.max(min, high),
  });
  const y = { label: 'split-vote rate', min, max: 1, tick: percentTick, logarithmic: true };
  const panel = panelOf(curve, y, predictedRates(curve, min), reading);
  const points = target === null ? [] : [panel.x.min, panel.x.max].map((x) => ({ x, y: target }));
  const limit: Layer = {
    kind: 'line',
    name: 'goal',
    points,
    colour: 'bad',
    width: 1.2,
  };
  return { ...panel, layers: [limit, ...panel.layers] };
}

/** Returns a sample's place on the x axis, and whether the table shows its figures. */
function placeOf(
  { axis, line, current, recommended }: Curve,
  sample: CurveSample,
): Pick<Estimate, 'x' | 'isMarked'> {
  const x = axis.of(sample);
  // The sketch of another system's curve has the table's sample only at the current timeout.
  const isShown = axis.hasOwnMaximum || line.every(({ crashes }) => crashes <= sample.crashes);
  return { x, isMarked: isShown && [current, recommended].some((one) => one !== null && axis.of(one) === x) };
}

/** @param min the end of the axis, below which the line leaves the chart */
function predictedRates(curve: Curve, min: number): Estimate[] {
  const onAxis = (share: number): number => Math.max(min / 2, share);
  const estimates = curve.line.flatMap((sample): Estimate[] => {
    const { value, low, high } = sample.splitVotes;
    const place = placeOf(curve, sample);
    // A sample without a split vote gives only a bound. Unless that is near the end of the axis, it has no place.
    if (value === 0 && high > 2 * min && !place.isMarked) return [];
    const isPrecise = Math.round(value * sample.crashes) >= PRECISE_SPLITS;
    return [{ ...place, y: onAxis(value), low: low < min ? min / 2 : low, high: onAxis(high), isPrecise }];
  });
  return trendOf(estimates, { isFalling: true, isLogarithmic: true });
}

function predictedP99s(curve: Curve): Estimate[] {
  const estimates = curve.line.flatMap((sample): Estimate[] => {
    const { p99Ms: y, p99Interval } = sample;
    const [low, high] = [p99Interval.low ?? 0, p99Interval.high ?? Infinity];
    const isPrecise = sample.crashes >= PRECISE_P99.crashes && high <= PRECISE_P99.highToLow * low;
    return y === null ? [] : [{ ...placeOf(curve, sample), y, low, high, isPrecise }];
  });
  return trendOf(estimates);
}

function p99Panel(curve: Curve): Plot {
  const { line, points } = curve;
  const known = (values: readonly (number | null)[]) => values.filter((ms) => ms !== null);
  const measured = known(points.map(({ summary }) => summary.downtimeMs.p99));
  const lowestMs = Math.min(...known(line.map(({ p99Ms }) => p99Ms)), ...measured);
  // The current range does not widen the axis, which would make the curve jump at every change.
  const values =
    lowestMs < Infinity
      ? [lowestMs, P99_HEADROOM * lowestMs, line.at(-1)?.p99Ms ?? lowestMs, ...measured]
      : [0, 1000];
  const y = axisOver('downtime p99, ms', 0.93 * Math.min(...values), 1.03 * Math.max(...values));
  // A confidence interval without a bound extends to the edge of the plot.
  const reading: Reading = ({ downtimeMs: { p99 }, downtimeIntervals }) =>
    p99 === null
      ? null
      : { y: p99, low: downtimeIntervals.p99.low ?? y.min, high: downtimeIntervals.p99.high ?? 2 * y.max };
  return panelOf(curve, y, predictedP99s(curve), reading);
}

function axisOver(label: string, from: number, to: number): Axis {
  if (from > 0 && to > LOGARITHMIC_FROM * from)
    return {
      label,
      min: from,
      max: to,
      tick: count,
      logarithmic: true,
      at: roundBetween(from, to, [1, 2, 5]),
    };
  const step = niceStep((to - from) / 8);
  return {
    label,
    min: Math.floor(from / step) * step,
    max: Math.ceil(to / step) * step,
    tick: String,
    ticks: 8,
  };
}

function xAxisOf({ axis, endMs, line, points, current, recommended }: Curve): Axis {
  const label = `${axis.label}, ms`;
  if (axis.hasOwnMaximum) return { label, min: 0, max: endMs, tick: String, ticks: 5 };
  const measured = points.map(({ experiment }) => timeoutsOf(experiment.cluster));
  const xs = [current, recommended, ...line, ...measured].flatMap((range) => (range ? axis.of(range) : []));
  return xs.length === 0
    ? axisOver(label, 0, endMs)
    : axisOver(label, 0.97 * Math.min(...xs), 1.03 * Math.max(...xs));
}

function panelOf(curve: Curve, y: Axis, trend: readonly Estimate[], reading: Reading): Plot {
  const { axis, minMs, fragileUntilMs = 2 * minMs, points, current, recommended, colourOf } = curve;
  const x = xAxisOf(curve);
  const fragileMs = axis.hasOwnMaximum ? [minMs, Math.min(x.max, fragileUntilMs)] : [];
  const fragile = fragileMs.map((ms) => ({ x: ms, low: y.min, high: y.max }));
  const predicted = trend.map((point) => ({ x: point.x, y: point.y }));
  const marked = [current, recommended].filter((range) => range !== null);
  const marks = marked.map((range): Layer => ({
    kind: 'marks',
    name: rangeInWords(range),
    points: [{ x: axis.of(range), label: '' }],
    colour: colourOf(range),
  }));
  const dots = points.flatMap(({ experiment, summary }) => {
    const timeouts = timeoutsOf(experiment.cluster);
    const dot = reading(summary);
    return dot === null || axis.of(timeouts) > x.max
      ? []
      : { ...dot, x: axis.of(timeouts), colour: colourOf(timeouts) };
  });
  return {
    description: y.label,
    height: 240,
    x,
    y,
    layers: [
      { kind: 'band', name: 'fragile', points: fragile, colour: 'bad' },
      { kind: 'line', name: 'predicted', points: predicted, colour: 'soft', dash: [4, 3], width: 1.6 },
      ...marks,
      // The dots in their ranges' colours cover this layer, which gives the legend one neutral entry.
      { kind: 'dots', name: 'measured', points: dots, shape: 'dot', size: 3, colour: 'soft' },
      ...dots.flatMap(({ colour, ...dot }): Layer[] => [
        { kind: 'whiskers', points: [dot], colour },
        { kind: 'dots', points: [dot], shape: 'dot', size: 3.5, colour },
      ]),
    ],
  };
}
