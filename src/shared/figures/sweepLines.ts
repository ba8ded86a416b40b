import type { Metric } from '../results/metrics';
import { tickWords } from '../results/metricWords';
import { panelsOf, type Arrangement } from '../sweep/arrangement';
import { placesOf } from '../sweep/grid';
import type { KneeLook } from '../sweep/kneeLook';
import { valueInWords, withLabel } from '../sweep/lines';
import { axisLook, axisTitle, failedUntried, NO_AXIS, numbersOf } from '../sweep/readings';
import type { Sweep } from '../sweep/sweep';
import type { SweepCell } from '../sweep/sweepData';
import { roundTop } from './axis';
import { seriesLook, type ColourName } from './look';
import type { Layer, Plot } from './plot';

/** What a sweep's chart shows. */
export interface SweepShown {
  readonly sweep: Sweep;
  /** The sweep's cells, indexed by cell number. Null for a cell without trials. */
  readonly cells: readonly (SweepCell | null)[];
  readonly arrangement: Arrangement;
  readonly metric: Metric;
  readonly knee: KneeLook;
}

/** A cell on a line. A value or bound that is unknown is NaN, which interrupts the line or its band. */
export interface CellPoint {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
  readonly failed: boolean;
}

interface Line {
  readonly name: string;
  /** One point for each value of the x axis. */
  readonly points: readonly CellPoint[];
}

export interface SweepLines extends Plot {
  readonly lines: readonly Line[];
}

/** Margin at each end of the x axis, as a fraction of the data range. */
const MARGIN = 0.03;
const ALONE = { colour: 'accent', dash: [] } as const;

const isKnown = ({ y }: CellPoint): boolean => !Number.isNaN(y);

/** Builds a sweep's line chart. Cells lie at their values, or evenly spaced if those do not ascend. */
export function sweepLines(shown: SweepShown): Omit<SweepLines, 'description'> {
  const { sweep, arrangement, metric, knee } = shown;
  const axis = sweep.axes.map(axisLook)[arrangement.columns] ?? NO_AXIS;
  const numbers = numbersOf(axis);
  const at = numbers ?? axis.values.map((_, i) => i);
  const lines = linesOf(shown, at);
  const all = lines.flatMap(({ points }) => points);
  const known = all.filter(isKnown);
  const [first = 0, last = first] = [at[0], at.at(-1)];
  const margin = (last - first) * MARGIN || 1;
  const highest = Math.max(...known.map(({ y, high }) => high || y), metric.unit === 'share' ? 0.001 : 1);
  const failed = all.flatMap((point) => (point.failed ? { x: point.x, y: 0 } : []));
  const isAlone = lines.length === 1;
  const looks = lines.map((line, i) => ({ ...line, ...(isAlone ? ALONE : seriesLook(i)) }));
  const outline = { kind: 'dots', colour: 'ink', hollow: true } as const;
  const marked = (isSure: boolean) => known.filter(({ id }) => knee.cells.get(id) === isSure);
  return {
    lines,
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
      label:
        isAlone || known.every(({ high }) => Number.isNaN(high))
          ? metric.name
          : `${metric.name}, with 95% CI`,
      min: 0,
      max: roundTop(highest),
      tick: (value) => tickWords(metric, value),
      ticks: 6,
    },
    layers: [
      ...looks.flatMap(({ name, points, colour, dash }): Layer[] => [
        { kind: 'line', name, colour, dash, points: points.some(isKnown) ? points : [], width: 2 },
        ...intervalsOf(points, isAlone ? '95% CI' : name, colour),
      ]),
      { ...outline, name: knee.name, points: marked(true), shape: 'square', size: 6 },
      { ...outline, name: `${knee.name}, not certain`, points: marked(false), shape: 'diamond', size: 8 },
      ...looks.map(({ name, points, colour }): Layer => {
        return {
          kind: 'dots',
          name,
          colour,
          points: points.filter(isKnown),
          shape: 'dot',
          hollow: true,
          size: 3,
        };
      }),
      { kind: 'dots', name: 'failed', points: failed, shape: 'cross', colour: 'bad', size: 5 },
    ],
  };
}

function linesOf({ sweep: { axes }, cells, arrangement, metric }: SweepShown, at: readonly number[]): Line[] {
  const nameOf = (cell: number): string =>
    [arrangement.panels, arrangement.rows]
      .flatMap((i) => {
        const axis = axes[i ?? -1];
        return axis ? withLabel(axis, valueInWords(axis, placesOf(axes, cell)[i ?? 0] ?? 0)) : [];
      })
      .join(', ');
  const pointOf = (id: number, column: number): CellPoint => {
    const cell = cells[id] ?? null;
    const { value, low, high } = (cell && metric.read(cell.summary)) ?? {};
    const failed = cell !== null && failedUntried(cell);
    return { id, x: at[column] ?? 0, y: value ?? NaN, low: low ?? NaN, high: high ?? NaN, failed };
  };
  return panelsOf(axes, arrangement)
    .flatMap((panel) => panel.cells)
    .map((ids) => ({ name: nameOf(ids[0] ?? 0) || metric.name, points: ids.map(pointOf) }));
}

/** Returns a band for each stretch of points with an interval, and a whisker for one without such a neighbour. */
function intervalsOf(points: readonly CellPoint[], name: string, colour: ColourName): Layer[] {
  const stretches: CellPoint[][] = [[]];
  for (const point of points)
    if (Number.isNaN(point.low + point.high)) stretches.push([]);
    else stretches.at(-1)?.push(point);
  return stretches
    .filter(({ length }) => length > 0)
    .map((stretch) => ({ kind: stretch.length === 1 ? 'whiskers' : 'band', name, colour, points: stretch }));
}
