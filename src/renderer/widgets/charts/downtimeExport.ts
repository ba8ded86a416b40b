import { dashOf } from '../ui/colours';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { duration, percent, plural } from '../../basics/format';
import type { PinnedRun } from '../../state/runs/pinStore';
import { ecdf } from '../../../shared/basics/histogram';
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
        : [{ name: 'run before', steps: before.steps, colour: 'grey', dash: [] } as const]),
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

export function downtimeTable({ view: { bins, measured, predicted, manualMs } }: DrawnDowntime): TableData {
  const head = ['downtime', 'trials', 'at or below', 'predicted'];
  const manual = manualMs.map((ms) => [duration(ms), 'manual', '', percent(shareAt(predicted, ms))]);
  if (bins === null) return { head: manual.length === 0 ? [] : head, rows: manual };
  return {
    head,
    rows: bins.counts
      .map((n, i) => {
        const to = bins.start + (i + 1) * bins.width;
        return [
          `${Number((to - bins.width).toFixed(2))}–${Number(to.toFixed(2))} ms`,
          String(n),
          percent(shareAt(measured, to)),
          percent(shareAt(predicted, to)),
        ];
      })
      .concat(manual),
  };
}
