import { dashOf } from '../ui/colours';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { duration, percent, plural } from '../../basics/format';
import type { PinnedRun } from '../../state/runs/pinStore';
import { ecdf, type Step } from '../../../shared/basics/histogram';
import { spreadFigure } from '../../../shared/figures/downtimeFigure';
import { seriesColour } from '../../../shared/figures/look';
import type { DowntimeSpread } from '../../../shared/results/spread';
import { shareAt, type DowntimeView } from '../../state/measurement/downtime';

/** What the downtime chart draws, to be saved as a figure or points, and shown as a table. */
export interface DrawnDowntime {
  /** What its own trials are called. */
  readonly name: string;
  readonly spread: DowntimeSpread;
  readonly before: DowntimeSpread | null;
  readonly pinned: readonly PinnedRun[];
  readonly predictedMs: readonly number[];
  readonly view: DowntimeView;
}

/** Of pinned curves, after those that nodes have least often. */
export const FIRST_LOOK = 5;

export function downtimeFigure({ spread, before, pinned, predictedMs, view }: DrawnDowntime): string {
  return spreadFigure({
    spread,
    fromMs: view.minMs,
    toMs: view.maxMs,
    predictedMs,
    predictedName: 'predicted',
    manualMs: view.manualMs,
    bandHalfWidth: null,
    beside: [
      ...(before === null
        ? []
        : [{ name: 'previous run', steps: before.steps, colour: 'grey', dash: [] } as const]),
      ...pinned.map(({ name, spread: { steps } }, i) => ({
        name,
        steps,
        colour: seriesColour(FIRST_LOOK - 1 + i),
        dash: dashOf(FIRST_LOOK + i),
      })),
    ],
    heading: { title: 'Downtime', about: plural(spread.trials, 'trial') },
  });
}

export function downtimePoints({ name, pinned, view }: DrawnDowntime): ChartPoints {
  const curves = [
    [name, view.measured],
    ['run before', view.before],
    ['predicted', view.predicted],
    ['manual', ecdf(view.manualMs, Infinity)],
    ...pinned.map((run, i) => [run.name, view.pinned[i] ?? []] as const),
  ] as const;
  return {
    columns: ['curve', 'downtime_ms', 'share_at_or_below'],
    rows: curves.flatMap(([curve, steps]) => steps.map(({ x, y }) => [curve, x, y])),
  };
}

export function downtimeTable({ view }: DrawnDowntime): TableData {
  const { predicted, manualMs } = view;
  const rows = [
    ...binRows(view, predicted),
    ...manualMs.map((ms) => [duration(ms), 'manual', '', percent(shareAt(predicted, ms))]),
  ];
  return { head: rows.length === 0 ? [] : ['downtime', 'trials', 'cumulative', 'predicted'], rows };
}

/** Each bin's range and count, and the share up to its end: the measured one, then those of other curves. */
export function binRows({ bins, measured }: DowntimeView, ...curves: (readonly Step[])[]): string[][] {
  if (bins === null) return [];
  return bins.counts.map((n, i) => {
    const to = bins.start + (i + 1) * bins.width;
    const range = `${Number((to - bins.width).toFixed(2))}–${Number(to.toFixed(2))} ms`;
    return [range, String(n), ...[measured, ...curves].map((steps) => percent(shareAt(steps, to)))];
  });
}
