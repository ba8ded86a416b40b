import { inSeries } from '../basics/format';
import type { RunSummary } from '../results/runStatistics';
import type { SweepCell } from './sweepData';
import { kneesOf, timeoutAxis, type KneeCriterion } from './knee';
import { SETTINGS } from '../settings/settings';
import type { SweepAxis } from './axis';
import { drawsLines, type Arrangement } from './arrangement';
import type { Metric } from '../results/metrics';
import { preferredCells, rangeAxis, whyNonePreferred } from './preferredCells';
import type { Sweep } from './sweep';
import { labelOf } from './lines';
import { thresholdUnit, thresholdWords, type Thresholds } from './thresholds';
import { linesWithEffect, unusedAxisInWords } from './unusedAxes';

/** The cells to outline on a sweep's chart, with a legend label and a caption. */
export interface KneeLook {
  /** The outlined cells by number. False marks a cell that more trials could change, which is drawn differently. */
  readonly cells: ReadonlyMap<number, boolean>;
  readonly name: string;
  /** The caption that explains the outlines. Empty if there is nothing to explain. */
  readonly sentence: string;
}

const NOTHING: KneeLook = { cells: new Map(), name: '', sentence: '' };

/** Chooses the cells to outline: recommended ranges if available and no threshold applies, else knees. */
export function kneeLook(
  sweep: Sweep,
  cells: readonly (SweepCell | null)[],
  arrangement: Arrangement,
  metric: Metric,
  thresholds: Thresholds,
): KneeLook {
  const { axes } = sweep;
  const unit = thresholdUnit(metric);
  const ranges = rangeAxis(sweep);
  const doubt = `; ${drawsLines(axes, arrangement) ? 'a diamond' : 'dashed'} where more trials could change the result`;
  if (ranges !== null && (unit === null || thresholds[unit] === null))
    return recommendedLook(sweep, cells, ranges, doubt);
  const along = unit === null ? kneeAxis(axes, arrangement) : (timeoutAxis(axes) ?? -1);
  const axis = axes[along];
  const criterion = criterionOf(metric, thresholds);
  if (axis === undefined || criterion === null) return NOTHING;
  const unused = unusedAxisInWords(sweep, along);
  if (unused !== null) return { ...NOTHING, sentence: `Nothing is outlined. ${unused}` };
  const knees = kneesOf(axes, cells, along, criterion, linesWithEffect(sweep, along)).flatMap(
    ({ cell, certain }) => (cell === null ? [] : [[cell, certain || criterion.kind === 'least'] as const]),
  );
  const costly =
    criterion.kind === 'least' &&
    cells.some(
      (cell) => cell !== null && isCostly(cell.summary, thresholds) && metric.read(cell.summary) !== null,
    );
  const price = `calculated spurious elections are at most ${thresholdWords('perDay', thresholds.perDay)}`;
  if (knees.length === 0) {
    return costly
      ? { ...NOTHING, sentence: `Nothing is outlined: there is no cell where ${price}.` }
      : NOTHING;
  }
  const each = outlined(axes, along);
  const label = nounOf(axis);
  const chance = knees.every(([, certain]) => certain) ? '' : doubt;
  const sentence =
    criterion.kind === 'least'
      ? `${each}: the ${label} with the lowest ${metric.name}${costly ? ` where ${price}` : ''}.`
      : `${each}: the smallest ${label} that, like all larger ones, keeps the ${metric.name} at or below ${thresholdWords(unit ?? 'share', criterion.threshold)}${chance}.`;
  return {
    cells: new Map(knees),
    name: criterion.kind === 'least' ? 'lowest' : 'threshold crossing',
    sentence,
  };
}

function recommendedLook(
  sweep: Sweep,
  cells: readonly (SweepCell | null)[],
  along: number,
  doubt: string,
): KneeLook {
  const preferred = preferredCells(sweep, cells);
  if (preferred.length === 0)
    return { ...NOTHING, sentence: `No range is recommended: ${whyNonePreferred(sweep, cells)}` };
  const chance = preferred.every(({ isCertain }) => isCertain) ? '' : doubt;
  return {
    cells: new Map(preferred.map(({ cell, isCertain }) => [cell, isCertain])),
    name: 'recommended range',
    sentence: `${outlined(sweep.axes, along)}: the recommended range, the best by p99 downtime and split votes among those that are neither unstable nor fragile${chance}.`,
  };
}

const nounOf = (axis: SweepAxis): string => (axis.parameter === 'nodes' ? 'cluster size' : labelOf(axis));

function outlined(axes: readonly SweepAxis[], along: number): string {
  const others = axes.filter((_, i) => i !== along).map(nounOf);
  return others.length === 0 ? 'Outlined' : `Outlined for each ${inSeries(others)}`;
}

/** Picks the axis to search for the lowest value: the first of rows, columns and panels with a tunable setting. */
export function kneeAxis(axes: readonly SweepAxis[], { rows, columns, panels }: Arrangement): number {
  const chosen = (axis: number | null): axis is number => {
    const parameter = axis === null ? undefined : axes[axis]?.parameter;
    return parameter !== undefined && !SETTINGS[parameter].given;
  };
  return [rows, columns, panels].find(chosen) ?? rows ?? columns;
}

/**
 * Returns the knee criterion for a metric. Null if lower is not better, or the metric's threshold is unset. Minimizing
 * downtime alone would pick the shortest timeouts, so cells with too many spurious elections are excluded.
 */
function criterionOf(metric: Metric, thresholds: Thresholds): KneeCriterion | null {
  if (metric.better !== 'less') return null;
  const unit = thresholdUnit(metric);
  if (unit === null) {
    const valueOf = (summary: RunSummary) =>
      isCostly(summary, thresholds) ? null : (metric.read(summary)?.value ?? null);
    return { kind: 'least', valueOf };
  }
  const rateOf = (summary: RunSummary) => {
    const reading = metric.read(summary);
    // A calculated rate has no sampling error, so its value serves as its upper bound.
    return reading && { value: reading.value, high: reading.high ?? reading.value };
  };
  const threshold = thresholds[unit];
  return threshold === null ? null : { kind: 'rateAtMost', rateOf, threshold };
}

/** Returns true if the calculated spurious elections per day exceed the threshold. */
function isCostly({ calculatedSpuriousPerDay }: RunSummary, { perDay }: Thresholds): boolean {
  return (calculatedSpuriousPerDay ?? 0) > perDay;
}
