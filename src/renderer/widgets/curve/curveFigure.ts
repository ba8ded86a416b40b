import { roundBetween } from '../../../shared/basics/roundNumbers';
import { niceStep } from '../../../shared/basics/histogram';
import type { Axis } from '../../../shared/figures/axis';
import type { Chart, Layer, Plot } from '../../../shared/figures/plot';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/advice';
import type { CurveLines, CurveSample } from '../../../shared/predict/curve';
import { count, duration, percent, percentTick, plural, rangeInWords } from '../../basics/format';
import { hasFaults, setupOf } from '../../../shared/pools/setup';
import type { CurveAxis } from '../../state/subject/curveStore';
import type { Pool } from '../../../shared/pools/pool';

interface Curve {
  readonly axis: CurveAxis;
  readonly lines: CurveLines;
  readonly points: readonly Pick<Pool, 'experiment' | 'summary'>[];
  readonly current: Timeouts;
  /** The range that the verdict advises, or null. */
  readonly recommended: Timeouts | null;
  /** Highest acceptable split-vote rate, or null if there is no target. */
  readonly target: number | null;
  /** Description of the settings that the curve holds constant, shown as the chart's subtitle. */
  readonly about: string;
}

/** Extracts a measured value and its 95% confidence interval from a run summary, or null if unavailable. */
type Reading = (summary: Pool['summary']) => { y: number; low: number; high: number } | null;

/** The downtime axis extends to this multiple of the lowest p99, or further to include marked and measured points. */
const P99_HEADROOM = 1.5;
/** An axis whose ends differ by more than this factor is logarithmic. */
const LOGARITHMIC_FROM = 8;

export function curveFigure(curve: Curve): Chart<Plot & { readonly beneath: Plot }> {
  const { axis, lines, points, about } = curve;
  return {
    ...ratePanel(curve),
    beneath: p99Panel(curve),
    title: 'Tuning curve',
    about,
    description: `Split-vote rate and p99 downtime by ${axis.label}: ${plural(points.length, 'measured point')}.`,
    data: () => {
      const rowOf = (source: string, sample: Omit<CurveSample, 'splitVotes'>, rate: (number | null)[]) => {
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
            return rowOf(sourceOf(experiment), sample, [rate.value, rate.low, rate.high]);
          }),
          ...lines
            .flat()
            .map(({ splitVotes: { value, low, high }, ...one }) =>
              rowOf('predicted', one, [value, low, high]),
            ),
        ],
      };
    },
  };
}

const sourceOf = (experiment: Pool['experiment']): string =>
  hasFaults(setupOf(experiment)) ? 'measured with faults' : 'measured';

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
  const panel = panelOf(curve, y, ({ splitVotes }) => Math.max(min / 2, splitVotes.value), reading);
  const points = target === null ? [] : [panel.x.min, panel.x.max].map((x) => ({ x, y: target }));
  const limit: Layer = {
    kind: 'line',
    name: `target ${percentTick(target ?? 0)}`,
    points,
    colour: 'bad',
    width: 1.2,
  };
  return { ...panel, layers: [limit, ...panel.layers] };
}

function p99Panel(curve: Curve): Plot {
  const { axis, lines, points, current, recommended } = curve;
  const samples = lines.flat();
  const known = (values: readonly (number | null)[]) => values.filter((ms) => ms !== null);
  const predicted = known(samples.map(({ p99Ms }) => p99Ms));
  const measured = known(points.map(({ summary }) => summary.downtimeMs.p99));
  const marked = [current, recommended ?? current].map(
    (timeouts) => samples.find((sample) => axis.of(sample) >= axis.of(timeouts))?.p99Ms ?? null,
  );
  const lowestMs = Math.min(...predicted, ...measured);
  const values =
    lowestMs < Infinity ? [lowestMs, P99_HEADROOM * lowestMs, ...measured, ...known(marked)] : [0, 1000];
  const y = axisOver('downtime p99, ms', 0.93 * Math.min(...values), 1.03 * Math.max(...values));
  // A confidence interval without a bound extends to the edge of the plot.
  const reading: Reading = ({ downtimeMs: { p99 }, downtimeIntervals }) =>
    p99 === null
      ? null
      : { y: p99, low: downtimeIntervals?.p99.low ?? y.min, high: downtimeIntervals?.p99.high ?? 2 * y.max };
  return panelOf(curve, y, ({ p99Ms }) => p99Ms ?? Number.NaN, reading);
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

function panelOf(curve: Curve, y: Axis, predictedY: (sample: CurveSample) => number, reading: Reading): Plot {
  const { axis, lines, points, current, recommended } = curve;
  const xOf = ({ experiment }: Curve['points'][number]) => axis.of(timeoutsOf(experiment.cluster));
  const xs = [...[current, recommended ?? current, ...lines.flat()].map(axis.of), ...points.map(xOf)];
  const mark = (name: string, at: Timeouts | null, colour: 'good' | 'grey'): Layer => {
    return { kind: 'marks', name, points: at === null ? [] : [{ x: axis.of(at), label: '' }], colour };
  };
  const predicted = lines.map((samples, i): Layer => {
    const { minMs, heartbeatMs } = samples[0] ?? current;
    const own = minMs === current.minMs ? `heartbeat ${heartbeatMs} ms` : `minimum ${minMs} ms`;
    const name = i === 0 ? 'predicted' : `with ${own}`;
    const line = samples.map((sample) => ({ x: axis.of(sample), y: predictedY(sample) }));
    return { kind: 'line', name, points: line, colour: i === 0 ? 'soft' : 'good', dash: [4, 3], width: 1.6 };
  });
  const measured = ['measured', 'measured with faults'].flatMap((name, i): Layer[] => {
    const colour = i === 0 ? 'accent' : 'bad';
    const dots = points
      .filter(({ experiment }) => sourceOf(experiment) === name)
      .flatMap((point) => [reading(point.summary) ?? []].flat().map((dot) => ({ ...dot, x: xOf(point) })))
      .sort((a, b) => a.x - b.x);
    return [
      { kind: 'whiskers', points: dots, colour },
      { kind: 'dots', name, points: dots, shape: 'dot', hollow: i > 0, size: 3.5, colour },
    ];
  });
  const isKept = recommended !== null && axis.of(recommended) === axis.of(current);
  return {
    description: y.label,
    height: 240,
    x: axisOver(`${axis.label}, ms`, 0.97 * Math.min(...xs), 1.03 * Math.max(...xs)),
    y,
    layers: [
      ...predicted,
      mark('current', isKept ? null : current, 'grey'),
      mark('recommended', recommended, 'good'),
      ...measured,
    ],
  };
}
