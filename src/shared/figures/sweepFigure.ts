import { withDelayLabels } from '../delays/distribution';
import { columnOf } from '../basics/csv';
import { count, plural } from '../basics/format';
import { shortWords, tickWords } from '../results/metricWords';
import { drawsLines, panelsOf } from '../sweep/arrangement';
import { valueInWords, withLabel } from '../sweep/lines';
import { axisLook, axisTitle, NO_AXIS, numbersOf, readingsOf, type AxisLook } from '../sweep/readings';
import type { Sweep } from '../sweep/sweep';
import type { SweepCell } from '../sweep/sweepData';
import { cellExperiments } from '../sweep/grid';
import type { CellLook } from './cells';
import { inkOnMap, mapColour } from './mapColours';
import { placeOf, scaleOf, ticksOf } from './mapScale';
import type { Chart, ChartData, MapAxis, MapPlot, Source } from './plot';
import { sweepLines, type SweepLines, type SweepShown } from './sweepLines';

export interface SweepFigure extends SweepShown {
  readonly name: string;
}

const NOT_KNOWN: CellLook = { isHatched: true, colour: 'axis' };
const SCALE_WORDS = { root: ', square-root scale', log: ', logarithmic scale', linear: '' } as const;
const COLUMN_UNITS = {
  share: '',
  count: '',
  ms: '_ms',
  perHour: '_per_hour',
  perDay: '_per_day',
  perSecond: '_per_second',
} as const;

/** Builds a sweep's chart: lines with their confidence intervals, or a heat map. */
export function sweepFigure(figure: SweepFigure): Chart<SweepLines | MapPlot> {
  const { name, sweep, cells, arrangement, metric, knee } = figure;
  const axes = sweep.axes.map(axisLook);
  const tried = cells.filter((cell) => (cell?.summary.trials ?? 0) > 0).length;
  return {
    ...(drawsLines(sweep.axes, arrangement) ? sweepLines(figure) : sweepMap(figure, axes)),
    title: `${name} · ${metric.name}`,
    about: [...heldInWords(figure), knee.sentence].join(' ').trim(),
    sources: () => cells.flatMap((cell) => sourceOf(sweep, cell) ?? []),
    description: `${metric.name} over ${axes.map(axisTitle).join(' and ')}: ${tried} of ${plural(cells.length, 'cell')} have trials.`,
    data: () => sweepData(figure),
  };
}

function heldInWords({ sweep, arrangement: { held } }: SweepFigure): string[] {
  const axis = held && sweep.axes[held.axis];
  return axis ? [`Shown for ${withLabel(axis, valueInWords(axis, held.value))}.`] : [];
}

function sweepMap(figure: SweepFigure, axes: readonly AxisLook[]): Omit<MapPlot, 'description'> {
  const { cells, arrangement, metric, knee } = figure;
  const readings = readingsOf(axes, cells, metric);
  const scale = scaleOf(
    readings.flatMap(({ value }) => value ?? []),
    metric.unit,
  );
  const cellOf = (id: number) => {
    const { value = null, short = '', words = '', failed = false } = readings[id] ?? {};
    const isSure = knee.cells.get(id);
    const place = value === null ? null : placeOf(scale, value);
    const look: CellLook =
      place === null
        ? { ...NOT_KNOWN, ink: failed ? 'bad' : 'soft', crossed: failed }
        : { colour: mapColour(place), ink: inkOnMap(place) };
    return {
      ...look,
      id,
      words,
      text: short,
      ...(isSure !== undefined && ({ frame: isSure ? 'sure' : 'unsure' } as const)),
    };
  };
  const axisAt = (place: number | null) => axes[place ?? axes.length] ?? NO_AXIS;
  const labelled = (axis: AxisLook): MapAxis => ({
    label: axisTitle(axis),
    values: axis.values,
    isNamed: numbersOf(axis) === null,
  });
  const ofPanels = axisAt(arrangement.panels);
  return {
    columns: labelled(axisAt(arrangement.columns)),
    rows: labelled(axisAt(arrangement.rows)),
    panels: panelsOf(axes, arrangement).map(({ value, cells: ids }) => ({
      title: value === null ? null : `${axisTitle(ofPanels)}: ${ofPanels.values[value] ?? ''}`,
      cells: ids.map((row) => row.map(cellOf)),
    })),
    scale: {
      name: `${metric.name}${SCALE_WORDS[scale.kind]}`,
      ticks: ticksOf(scale).map((value) => ({
        place: placeOf(scale, value),
        text: tickWords(metric, value),
      })),
    },
    key: [
      ...(readings.some(({ value }) => value === null) ? [{ ...NOT_KNOWN, name: 'n/a' }] : []),
      ...(readings.some(({ failed }) => failed)
        ? [{ ...NOT_KNOWN, name: 'failed', crossed: true, ink: 'bad' } as const]
        : []),
      ...(knee.cells.size > 0 ? [{ name: knee.name, colour: 'paper', frame: 'sure' } as const] : []),
    ],
  };
}

function sourceOf(sweep: Sweep, cell: SweepCell | null): Source | undefined {
  const experiment = cell && cellExperiments(sweep)[cell.cell];
  return experiment ? { experiment, trials: cell.summary.trials } : undefined;
}

function sweepData({ sweep, cells, metric, knee }: SweepFigure): ChartData {
  const words = (value: number) => shortWords(metric, value);
  return {
    columns: {
      ...Object.fromEntries(sweep.axes.map(({ parameter }) => [columnOf(parameter), String])),
      trials: count,
      [`${columnOf(metric.id)}${COLUMN_UNITS[metric.unit]}`]: words,
      low_95: words,
      high_95: words,
      knee: String,
    },
    rows: cells.flatMap((cell, id) => {
      if (cell === null) return [];
      const { value = null, low = null, high = null } = metric.read(cell.summary) ?? {};
      return [
        [...cell.values.map(withDelayLabels), cell.summary.trials, value, low, high, knee.cells.has(id)],
      ];
    }),
    tested: cells.filter((cell) => cell !== null).map((cell) => sourceOf(sweep, cell)),
  };
}
