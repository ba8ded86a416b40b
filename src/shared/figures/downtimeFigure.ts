import { capitalised, count, duration, plural } from '../basics/format';
import { ecdf } from '../basics/histogram';
import type { DowntimeSpread } from '../results/spread';
import { predictionBeside, type Tested } from '../settings/columns';
import { bandAround, bulkOf, curve, FRACTION_AXIS, timeAxis } from './distribution';
import { distributionData } from './distributionData';
import type { Chart } from './plot';

export interface DowntimeFigure {
  /** The name of `spread` in the legend. */
  readonly name: string;
  /** The settings of the run. Absent for a cluster outside the lab. */
  readonly tested?: Tested | undefined;
  /** The measured downtime distribution. The axis ends with its histogram, which may omit the far tail. */
  readonly spread: DowntimeSpread;
  /** Predicted downtimes in ascending order. */
  readonly predictedMs?: readonly number[];
  /** Half the height of the confidence band, 0 to 1. */
  readonly bandHalfWidth?: number;
  /** Nouns used in labels for the timed quantity and the counted item. Default to "downtime" and "trial". */
  readonly words?: { readonly time: string; readonly counted: string };
  /** Times that the axis must include. */
  readonly includedMs?: readonly number[];
}

export const PREDICTED_STEPS = 240;

export function downtimeFigure(figure: DowntimeFigure): Chart {
  const { name, tested, spread, predictedMs = [], bandHalfWidth, includedMs = [] } = figure;
  const { time, counted } = figure.words ?? { time: 'downtime', counted: 'trial' };
  const { start = 0, width = 0, counts = [] } = spread.bins ?? {};
  const predicted = ecdf(predictedMs, PREDICTED_STEPS);
  const binned = spread.steps.filter(({ x }) => x <= start + width * counts.length);
  const ends = [binned[0], binned.at(-1)].flatMap((step) => step?.x ?? []);
  const x = timeAxis(time, [...includedMs, ...ends, ...bulkOf(predicted)]);
  const share = { onRight: true, width: 1.4 };
  const measured = curve(spread.steps, x, { ...share, name, colour: 'accent', width: 2 });
  const bars = counts.map((y, i) => ({ x: start + (i + 0.5) * width, y }));
  const prediction = tested && predicted.length > 0 ? predictionBeside(tested) : undefined;
  return {
    title: capitalised(time),
    about: tested ? '' : plural(spread.trials, counted),
    sources: () => [
      ...(tested ? [{ ...tested, trials: spread.trials }] : []),
      ...(prediction ? [prediction] : []),
    ],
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
      measured,
    ],
    isSampled: true,
    data: () =>
      distributionData([
        {
          name,
          tested,
          steps: spread.steps,
          bins: { start, width, counts, shares: counts.map((n) => n / spread.trials) },
        },
        { name: 'predicted', tested: prediction, steps: predicted },
      ]),
  };
}
