import { duration, inSeries, percent, percentTick, plural } from '../basics/format';
import { ecdf, niceStep, type Histogram, type Step } from '../basics/histogram';
import { hasEveryTrial, type DowntimeSpread } from '../results/spread';
import type { Tested } from '../settings/columns';
import { TAIL, timeAxis } from './distribution';
import { distributionData, type Bins, type Distribution } from './distributionData';
import { PREDICTED_STEPS } from './downtimeFigure';
import { runLook, type ColourName } from './look';
import type { Chart, Layer } from './plot';
import type { Point } from './svg';

interface NamedSpread {
  readonly name: string;
  readonly spread: DowntimeSpread;
  /** The settings of the trials, if there are any. */
  readonly tested: Tested | undefined;
}

interface RangeSpread extends NamedSpread {
  readonly colour: ColourName;
}

export interface DowntimeShares extends RangeSpread {
  /** The distributions that are compared with `spread`. */
  readonly rivals: readonly RangeSpread[];
  /** Predicted downtimes of `name`, in ascending order. They are drawn unless it is measured and has a rival. */
  readonly predictedMs: readonly number[];
  readonly prediction: Tested;
  /** The pinned runs. The legend has their labels, and the data their names. */
  readonly pinned: readonly (NamedSpread & { readonly label: string })[];
  /** Downtimes of manual elections, which are marked along the axis and not counted in the bars. */
  readonly manualMs: readonly number[];
  /** The name of the range that the manual elections had. */
  readonly manualRange: string;
  readonly manual: Tested;
}

const MOST_BINS = 28;
/** Maximum factor by which a manual election may widen the axis. A user can leave a cluster leaderless for minutes. */
const MANUAL_REACH = 3;
/** Maximum factor by which a rival's tail may extend the axis. One unstable row would put all others into one bin. */
const RIVAL_REACH = 2;
/** Index of the first series style for pinned runs, the first with a dash pattern, which sets them apart from measured ranges. */
const FIRST_PINNED_LOOK = 1;

/** Returns a measured distribution's entry in the legend. */
export const measuredName = ({ name }: NamedSpread): string => `${name}, measured`;

/** Overlays histograms of downtime with common bins, each as shares of its own trials. Also returns those bins. */
export function downtimeShares(figure: DowntimeShares): { readonly chart: Chart; readonly bins: Histogram } {
  const { name, colour, spread, tested, rivals, prediction, pinned } = figure;
  const predictedName = `${name}, predicted`;
  const manualMs = figure.manualMs.toSorted((a, b) => a - b);
  const isComparison = spread.steps.length > 0 && rivals.some((rival) => rival.spread.steps.length > 0);
  const predicted = isComparison ? [] : ecdf(figure.predictedMs, PREDICTED_STEPS);
  const series = [
    { name, steps: spread.steps },
    ...rivals.map((rival) => ({ name: rival.name, steps: rival.spread.steps })),
    { name: predictedName, steps: predicted },
    ...pinned.map((run) => ({ name: run.label, steps: run.spread.steps })),
  ];
  const all = series.map(({ steps }) => steps);
  const ofRivals = rivals.map((rival) => rival.spread.steps);
  const whole = all.filter((steps) => !ofRivals.includes(steps)).flatMap((steps) => endsOf(steps, TAIL));
  const rivalReachMs = RIVAL_REACH * Math.max(...whole, ...ofRivals.flatMap((steps) => endsOf(steps, 0.5)));
  const ends = [
    ...whole,
    ...ofRivals.flatMap((steps) => endsOf(steps, TAIL)).map((ms) => Math.min(ms, rivalReachMs)),
  ];
  const reachMs = ends.length === 0 ? Infinity : MANUAL_REACH * Math.max(...ends);
  const axis = timeAxis('downtime', [...ends, ...manualMs.filter((ms) => ms <= reachMs)]);

  const width = binWidth((axis.max - axis.min) / MOST_BINS);
  const start = Math.floor(axis.min / width) * width;
  const edges = Array.from(
    { length: Math.floor((axis.max - start) / width) + 1 },
    (_, i) => start + i * width,
  );
  const sharesOf = (steps: readonly Step[]): Point[] => {
    const below = (ms: number): number => steps.findLast((step) => step.x < ms)?.y ?? 0;
    return steps.length === 0 ? [] : edges.map((x) => ({ x, y: below(x + width) - below(x) }));
  };
  const top = 1.08 * Math.max(0.05, ...all.flatMap(sharesOf).map(({ y }) => y));
  const outline = (
    steps: readonly Step[],
    look: Pick<Layer, 'name' | 'colour'> & { dash?: readonly number[] },
  ): Layer => ({
    ...look,
    kind: 'line',
    width: 1.6,
    points: sharesOf(steps).flatMap(({ x, y }) => [
      { x, y },
      { x: x + width, y },
    ]),
  });
  const marks = (markName: string, shape: 'diamond' | 'triangle', valuesMs: readonly number[]): Layer => {
    const points = valuesMs.map((x) => ({ x, y: 0.05 * top }));
    return { kind: 'dots', name: markName, shape, points, colour: 'ink', size: 3.5 };
  };
  const bars = sharesOf(spread.steps).map(({ x, y }) => ({ x: x + width / 2, y }));
  const binsOf = (steps: readonly Step[]): Bins => ({
    start,
    width,
    shares: sharesOf(steps).map(({ y }) => y),
  });
  const binned = (one: NamedSpread): Distribution => {
    const { steps, trials } = one.spread;
    const bins = binsOf(steps);
    const counts = bins.shares.map((share) => Math.round(share * trials));
    return {
      name: one.name,
      tested: one.tested,
      steps,
      bins: hasEveryTrial(one.spread) ? { ...bins, counts } : bins,
    };
  };
  const names = inSeries([name, ...(isComparison ? rivals.map((rival) => rival.name) : [])]);
  const chart: Chart = {
    title: 'Downtime',
    about: '',
    sources: () => {
      const measured = [figure, ...rivals, ...pinned].flatMap((one) =>
        one.tested && one.spread.trials > 0 ? { ...one.tested, trials: one.spread.trials } : [],
      );
      const drawn = predicted.length > 0 ? [...measured, prediction] : measured;
      return drawn.length > 0 ? drawn : [figure.manual];
    },
    description: `Downtime of ${names}: histogram from ${duration(axis.min)} to ${duration(axis.max)}.`,
    height: 320,
    x: axis,
    y: {
      label: `share of trials per ${duration(width)}`,
      min: 0,
      max: top,
      tick: percentTick,
      words: percent,
    },
    layers: [
      { kind: 'bars', name: measuredName(figure), points: bars, barWidth: width, colour },
      ...rivals.map((rival) =>
        outline(rival.spread.steps, { name: measuredName(rival), colour: rival.colour }),
      ),
      outline(predicted, { name: predictedName, colour, dash: [4, 3] }),
      ...pinned.map((run, i) =>
        outline(run.spread.steps, { name: run.label, ...runLook(FIRST_PINNED_LOOK + i) }),
      ),
      marks(
        `${figure.manualRange}, ${plural(manualMs.length, 'manual election')}`,
        'diamond',
        manualMs.filter((ms) => ms <= axis.max),
      ),
      marks('manual, longer', 'triangle', manualMs.some((ms) => ms > axis.max) ? [axis.max] : []),
    ],
    table: () => {
      const drawn = series.filter(({ steps }) => steps.length > 0);
      const columns = drawn.map(({ steps }) => sharesOf(steps));
      const binRows = edges.map((ms, at) => [
        `${Number(ms.toPrecision(12))} to ${duration(ms + width)}`,
        ...columns.map((shares) => percent(shares[at]?.y ?? 0)),
      ]);
      return {
        head: ['downtime', ...drawn.map((one) => one.name)],
        rows: [...(drawn.length === 0 ? [] : binRows), ...manualMs.map((ms) => [duration(ms), 'manual'])],
      };
    },
    data: () =>
      distributionData([
        binned({ name: 'measured', spread, tested }),
        ...rivals.map(binned),
        {
          name: 'predicted',
          tested: prediction,
          steps: ecdf(figure.predictedMs, PREDICTED_STEPS),
          bins: binsOf(predicted),
        },
        { name: 'manual', tested: figure.manual, steps: ecdf(manualMs, Infinity) },
        ...pinned.map(binned),
      ]),
  };
  return { chart, bins: { start, width, counts: bars.map(({ y }) => Math.round(y * spread.trials)) } };
}

/** Returns the shortest downtime and the one at a quantile, or nothing without trials. */
function endsOf(steps: readonly Step[], quantile: number): number[] {
  return [steps[0], steps.find(({ y }) => y >= quantile) ?? steps.at(-1)].flatMap((step) => step?.x ?? []);
}

/** Returns the smallest round width of at least `wantedMs`. Quarters count as round, as 20 to 50 is too long a step. */
function binWidth(wantedMs: number): number {
  const step = niceStep(wantedMs);
  return step / 2 >= wantedMs ? step / 2 : step;
}
