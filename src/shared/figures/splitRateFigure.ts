import type { Proportion } from '../basics/estimates';
import { count, percent, percentTick, plural, rate } from '../basics/format';
import { niceStep, thin } from '../basics/histogram';
import type { Tested } from '../settings/columns';
import type { Chart } from './plot';

export interface SplitRateFigure {
  /** The name of `rates` in the legend. */
  readonly name: string;
  /** The settings of the run. */
  readonly tested: Tested;
  /** The cumulative split-vote rate at increasing numbers of trials. */
  readonly rates: readonly Proportion[];
  readonly trials: number;
  /** The predicted split-vote rate from 0 to 1, or null if there is no prediction. */
  readonly predicted: number | null;
  readonly predictedName?: string;
  /** The previous run's cumulative split-vote rates, drawn for comparison. */
  readonly before?: readonly Proportion[];
}

const POINTS = 300;

/** Builds a chart of the cumulative split-vote rate by number of trials, with its 95% Wilson interval. */
export function splitRateFigure(figure: SplitRateFigure): Chart {
  const { name, tested, rates, predicted, predictedName = 'predicted', before = [] } = figure;
  const last = rates.findLast(({ n }) => n > 0);
  const end = Math.max(figure.trials, 1);
  const pointsOf = (all: readonly Proportion[]) =>
    thin(all, POINTS).flatMap(({ n, value, low, high }) =>
      value === null ? [] : { x: n, y: value, low, high },
    );
  const points = pointsOf(rates);
  const level = predicted === null ? [] : [0, end].map((x) => ({ x, y: predicted }));
  // The axis has room for the newest interval and the prediction. Early intervals may be cut off.
  const highest = Math.max(last?.high ?? 0, (predicted ?? 0) * 1.5, 0.01) * 1.15;
  return {
    title: 'Split votes',
    about: last === undefined ? '' : rate(last),
    sources: () => [{ ...tested, trials: last?.n ?? 0 }],
    description:
      last === undefined
        ? 'Split-vote rate: nothing measured yet.'
        : `Split-vote rate ${rate(last)} after ${plural(last.n, 'trial')}.`,
    height: 280,
    x: { label: 'trials', min: 0, max: end, tick: count, ticks: 8, whole: true },
    y: {
      label: 'split-vote rate',
      min: 0,
      max: Math.min(1, niceStep(highest / 4) * 4),
      tick: percentTick,
      words: percent,
    },
    layers: [
      { kind: 'band', name, points, colour: 'accent' },
      { kind: 'line', name: predictedName, points: level, colour: 'soft', dash: [4, 3], width: 1.4 },
      { kind: 'line', name: 'previous run', points: pointsOf(before), colour: 'grey', width: 1.2 },
      { kind: 'line', name, points, colour: 'accent', width: 2 },
    ],
    isSampled: true,
    data: () => ({
      columns: { trials: count, split: count, split_vote_rate: percent, low_95: percent, high_95: percent },
      rows: rates.map(({ n, successes, value, low, high }) => [n, successes, value, low, high]),
      tested: rates.map(() => tested),
    }),
  };
}
