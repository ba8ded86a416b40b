import { boundsInWords, UNKNOWN } from '../basics/format';
import { thin } from '../basics/histogram';
import { ticksOf, type Axis } from './axis';
import type { Chart, ChartTable, Figure, Layer } from './plot';

const MOST_ROWS = 200;
const SAMPLES = 12;

/** Converts a chart to a table of formatted values, as an accessible alternative to the picture. */
export function tableOf(chart: Chart<Figure>): ChartTable {
  if (chart.table !== undefined) return chart.table();
  if ('layers' in chart && chart.isSampled === true) return sampled(chart);
  const { columns, rows } = chart.data();
  const formats = Object.values(columns);
  return {
    head: Object.keys(columns).map((name) => name.replaceAll('_', ' ')),
    rows: thin(rows, MOST_ROWS).map((row) =>
      row.map((value, i) =>
        typeof value === 'number' ? (formats[i] ?? String)(value) : String(value ?? UNKNOWN),
      ),
    ),
  };
}

/** Builds a table with a column per named layer, sampled at bar ends or round x values, and a row per dot. */
function sampled({ x, y, right = y, layers }: Chart): ChartTable {
  const named = layers.filter(({ name, points }) => name !== undefined && points.length > 0);
  const columns = named.filter(({ kind }) => kind !== 'dots');
  const ends = named.flatMap((layer) =>
    layer.kind === 'bars' ? layer.points.map((bar) => bar.x + layer.barWidth / 2) : [],
  );
  const places = ends.length > 0 ? ends : columns.length > 0 ? ticksOf({ ...x, ticks: SAMPLES }) : [];
  const headOf = ({ kind, name = '' }: Layer) =>
    kind === 'bars' ? y.label : kind === 'band' ? '95% CI' : name;
  return {
    head: [x.label, ...columns.map(headOf)],
    rows: [
      ...places.map((at) => [
        wordsOf(x, at),
        ...columns.map((layer) => valueAt(layer, at, layer.onRight === true ? right : y)),
      ]),
      ...named.flatMap((layer) =>
        layer.kind === 'dots' ? layer.points.map((dot) => [wordsOf(x, dot.x), headOf(layer)]) : [],
      ),
    ],
  };
}

function valueAt(layer: Layer, at: number, axis: Axis): string {
  const isReached = ({ x }: { readonly x: number }) => x <= at;
  if (layer.kind === 'line' || layer.kind === 'bars')
    return wordsOf(axis, layer.points.findLast(isReached)?.y ?? NaN);
  const bounds = layer.kind === 'band' ? layer.points.findLast(isReached) : undefined;
  return (bounds && boundsInWords(bounds, (bound) => wordsOf(axis, bound))) ?? UNKNOWN;
}

function wordsOf({ tick, words = tick }: Axis, value: number): string {
  return Number.isNaN(value) ? UNKNOWN : words(value);
}
