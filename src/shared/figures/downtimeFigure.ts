import { capitalised, count, duration, percent, plural } from '../basics/format';
import { ecdf, type Step } from '../basics/histogram';
import type { DowntimeSpread } from '../results/spread';
import { bandAround, bulkOf, curve, FRACTION_AXIS, timeAxis } from './distribution';
import { seriesLook } from './look';
import type { Chart } from './plot';

export interface DowntimeFigure {
  /** The name of `spread` in the legend. */
  readonly name: string;
  /** The measured downtime distribution. The axis ends with its histogram, which may omit the far tail. */
  readonly spread: DowntimeSpread;
  /** Predicted downtimes in ascending order. */
  readonly predictedMs?: readonly number[];
  /** Half the height of the confidence band, 0 to 1. */
  readonly bandHalfWidth?: number;
  /** The downtime CDF of the previous run, drawn for comparison. */
  readonly before?: readonly Step[];
  readonly pinned?: readonly { readonly name: string; readonly steps: readonly Step[] }[];
  /** Downtimes of manual elections, which are marked along the axis and not counted in the bars. */
  readonly manualMs?: readonly number[];
  /** Nouns used in labels for the timed quantity and the counted item. Default to "downtime" and "trial". */
  readonly words?: { readonly time: string; readonly counted: string };
  /** Times that the axis must include. */
  readonly includedMs?: readonly number[];
}

const PREDICTED_STEPS = 240;
/** Maximum factor by which a manual election may widen the axis. A user can leave a cluster leaderless for minutes. */
const MANUAL_REACH = 3;
/** Index of the first series style for pinned runs, chosen to avoid the colours of the first few nodes. */
const FIRST_PINNED_LOOK = 4;

export function downtimeFigure(figure: DowntimeFigure): Chart {
  const { name, spread, predictedMs = [], bandHalfWidth, before = [], pinned = [], includedMs = [] } = figure;
  const { time, counted } = figure.words ?? { time: 'downtime', counted: 'trial' };
  const { start = 0, width = 0, counts = [] } = spread.bins ?? {};
  const manualMs = (figure.manualMs ?? []).toSorted((a, b) => a - b);
  const predicted = ecdf(predictedMs, PREDICTED_STEPS);
  const binned = spread.steps.filter(({ x }) => x <= start + width * counts.length);
  const ends = [
    ...includedMs,
    ...[binned[0], binned.at(-1)].flatMap((step) => step?.x ?? []),
    ...[before, predicted, ...pinned.map(({ steps }) => steps)].flatMap(bulkOf),
  ];
  const reachMs = ends.length === 0 ? Infinity : MANUAL_REACH * Math.max(...ends);
  const x = timeAxis(time, [...ends, ...manualMs.filter((ms) => ms <= reachMs)]);
  const share = { onRight: true, width: 1.4 };
  const measured = curve(spread.steps, x, { ...share, name, colour: 'accent', width: 2 });
  const bars = counts.map((y, i) => ({ x: start + (i + 0.5) * width, y }));
  const manual = (valuesMs: number[]) =>
    ({
      kind: 'dots',
      points: valuesMs.map((ms) => ({ x: ms, y: 0.05 })),
      colour: 'warm',
      size: 4.5,
      onRight: true,
    }) as const;
  const curves = [
    [name, spread.steps],
    ['run before', before],
    ['predicted', predicted],
    ['manual', ecdf(manualMs, Infinity)],
    ...pinned.map((run) => [run.name, run.steps] as const),
  ] as const;
  return {
    title: capitalised(time),
    about: plural(spread.trials, counted),
    description: `${capitalised(time)} of ${plural(spread.trials, counted)}: histogram and distribution from ${duration(x.min)} to ${duration(x.max)}.`,
    height: 320,
    x,
    y: {
      label: `${counted}s per ${spread.bins === null ? 'bin' : duration(width)}`,
      min: 0,
      max: Math.max(1, ...counts) * 1.08,
      tick: count,
      whole: true,
      ...(spread.bins === null && { at: [] }),
    },
    right: FRACTION_AXIS,
    layers: [
      { kind: 'bars', name, points: bars, barWidth: width, colour: 'accent' },
      ...(bandHalfWidth === undefined ? [] : [bandAround(measured, bandHalfWidth)]),
      curve(predicted, x, { ...share, name: 'predicted', colour: 'soft', dash: [4, 3] }),
      curve(before, x, { ...share, name: 'previous run', colour: 'grey', width: 1.2 }),
      ...pinned.map((run, i) =>
        curve(run.steps, x, { ...share, name: run.name, ...seriesLook(FIRST_PINNED_LOOK + i) }),
      ),
      measured,
      {
        ...manual(manualMs.filter((ms) => ms <= x.max)),
        name: `${count(manualMs.length)} manual`,
        shape: 'diamond',
      },
      {
        ...manual(manualMs.some((ms) => ms > x.max) ? [x.max] : []),
        name: 'manual, longer',
        shape: 'triangle',
      },
    ],
    isSampled: true,
    data: () => ({
      columns: { curve: String, downtime_ms: duration, share_at_or_below: percent },
      rows: curves.flatMap(([of, steps]) => [
        ...(of === 'manual' ? [] : steps.slice(0, 1).map((step) => [of, step.x, 0])),
        ...steps.map((step) => [of, step.x, step.y]),
      ]),
    }),
  };
}
