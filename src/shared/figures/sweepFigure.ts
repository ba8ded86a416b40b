import { withDelayLabels } from '../delays/distribution';
import { columnOf } from '../basics/csv';
import { count, plural } from '../basics/format';
import type { Metric } from '../results/metrics';
import { shortWords, tickWords } from '../results/metricWords';
import { panelsOf, type Arrangement } from '../sweep/arrangement';
import type { KneeLook } from '../sweep/kneeLook';
import { axisLook, axisTitle, failedUntried, readingsOf, type AxisLook } from '../sweep/readings';
import type { Sweep } from '../sweep/sweep';
import type { SweepCell } from '../sweep/sweepData';
import { cellExperiments } from '../sweep/grid';
import { roundTop } from './axis';
import type { CellLook } from './cells';
import { inkOnMap, mapColour } from './mapColours';
import { placeOf, scaleOf, ticksOf } from './mapScale';
import type { Chart, ChartData, Layer, MapAxis, MapPlot, Plot, Source } from './plot';

export interface SweepFigure {
  readonly name: string;
  readonly sweep: Sweep;
  /** The sweep's cells, indexed by cell number. Null for a cell without trials. */
  readonly cells: readonly (SweepCell | null)[];
  readonly arrangement: Arrangement;
  readonly metric: Metric;
  readonly knee: KneeLook;
}

const NO_AXIS: AxisLook = { label: '', unit: null, values: [''] };
const NOT_KNOWN: CellLook = { isHatched: true, colour: 'axis' };
const SCALE_WORDS = { root: ', square-root scale', log: ', logarithmic scale', linear: '' } as const;
/** Margin at each end of a line chart's x axis, as a fraction of the data range. */
const MARGIN = 0.03;
const COLUMN_UNITS = {
  share: '',
  count: '',
  ms: '_ms',
  perHour: '_per_hour',
  perDay: '_per_day',
  perSecond: '_per_second',
} as const;

/** Builds a sweep's chart: a line for one axis, a heat map for two, and one heat map panel per value of a third. */
export function sweepFigure(figure: SweepFigure): Chart<Plot | MapPlot> {
  const { name, sweep, cells, arrangement, metric, knee } = figure;
  const axes = sweep.axes.map(axisLook);
  const tried = cells.filter((cell) => (cell?.summary.trials ?? 0) > 0).length;
  return {
    ...(arrangement.rows === null ? sweepLine(figure, axes[0] ?? NO_AXIS) : sweepMap(figure, axes)),
    title: `${name} · ${metric.name}`,
    about: knee.sentence,
    sources: () => cells.flatMap((cell) => sourceOf(sweep, cell) ?? []),
    description: `${metric.name} over ${axes.map(axisTitle).join(' and ')}: ${tried} of ${plural(cells.length, 'cell')} have trials.`,
    data: () => sweepData(figure),
  };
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

/** Returns an axis's values as numbers, or null unless they are numbers that ascend. */
function numbersOf({ values }: AxisLook): number[] | null {
  const numbers = values.map((value) => Number(value.replace(/%$/, '')));
  const ascend = numbers.every((value, i) => Number.isFinite(value) && value > (numbers[i - 1] ?? -Infinity));
  return ascend ? numbers : null;
}

/** Builds a one-axis sweep's line chart. Cells lie at their values, or evenly spaced if those do not ascend. */
function sweepLine({ cells, metric, knee }: SweepFigure, axis: AxisLook): Omit<Plot, 'description'> {
  const numbers = numbersOf(axis);
  const at = numbers ?? axis.values.map((_, i) => i);
  // A cell without a value has NaN, which interrupts the line.
  const all = at.map((x, id) => {
    const cell = cells[id] ?? null;
    const reading = cell && metric.read(cell.summary);
    const failed = cell !== null && failedUntried(cell);
    return { x, id, failed, y: reading?.value ?? NaN, low: reading?.low ?? NaN, high: reading?.high ?? NaN };
  });
  const known = all.filter(({ y }) => !Number.isNaN(y));
  const bands: (typeof all)[] = [[]];
  for (const point of all)
    if (Number.isNaN(point.low + point.high)) bands.push([]);
    else bands.at(-1)?.push(point);
  const [first = 0, last = first] = [at[0], at.at(-1)];
  const margin = (last - first) * MARGIN || 1;
  const highest = Math.max(...known.map(({ y, high }) => high || y), metric.unit === 'share' ? 0.001 : 1);
  const failed = all.flatMap((point) => (point.failed ? { x: point.x, y: 0 } : []));
  const knees = known.filter(({ id }) => knee.cells.has(id));
  const look = { name: metric.name, colour: 'accent' } as const;
  return {
    height: 320,
    x: {
      label: axisTitle(axis),
      min: first - margin,
      max: last + margin,
      at,
      isNamed: numbers === null,
      tick: (x) => axis.values[at.indexOf(x)] ?? '',
    },
    y: {
      label: metric.name,
      min: 0,
      max: roundTop(highest),
      tick: (value) => tickWords(metric, value),
      ticks: 6,
    },
    layers: [
      { ...look, kind: 'line', points: known.length === 0 ? [] : all, width: 2 },
      ...bands.flatMap((points): Layer[] =>
        points.length === 0 ? [] : [{ ...look, kind: 'band', name: '95% CI', points }],
      ),
      {
        kind: 'dots',
        name: knee.name,
        points: knees,
        shape: 'square',
        colour: 'ink',
        hollow: true,
        size: 6,
      },
      { ...look, kind: 'dots', points: known, shape: 'dot', hollow: true, size: 3 },
      { kind: 'dots', name: 'failed', points: failed, shape: 'cross', colour: 'bad', size: 5 },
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
