import { z } from 'zod';
import type { SweepAxis } from './axis';
import { cellAt } from './grid';

const axisIndex = z.int().min(0);

/** The layout of a sweep's chart. Each axis is given by its index in the sweep's list of axes. */
export const arrangementSchema = z.strictObject({
  /** With `lines`, each row of each panel is a line. See `drawsLines`. */
  shape: z.enum(['lines', 'map']),
  columns: axisIndex,
  /** Index of a map's vertical axis. Null for a sweep with one axis. */
  rows: axisIndex.nullable(),
  /** Index of the axis that gets one small map per value. Null for a sweep with at most two axes. */
  panels: axisIndex.nullable(),
  /** The fourth axis, which is fixed at one value: the indices of the axis and the value. Null with fewer axes. */
  held: z.strictObject({ axis: axisIndex, value: z.int().min(0) }).nullable(),
});
export type Arrangement = Readonly<z.infer<typeof arrangementSchema>>;

type AxisValues = Parameters<typeof cellAt>[0][number] & Partial<Pick<SweepAxis, 'parameter'>>;

/** A chart with more lines than this starts as a map. */
const USUAL_LINES = 6;
export const MOST_LINES = 24;
const SHORTEST_CURVE = 3;

/**
 * Returns the default layout: longest axis horizontal, next longest vertical, and the rest in their order. A few cluster
 * sizes name the lines, unless the other axis is too short for a curve.
 */
export function arrange(axes: readonly AxisValues[]): Arrangement {
  const byLength = axes.map(({ parameter, values: { length } }, i) => {
    const namesLines = parameter === 'nodes' && length <= USUAL_LINES;
    return { i, length: namesLines ? Math.min(length, SHORTEST_CURVE - 0.5) : length };
  });
  byLength.sort((a, b) => b.length - a.length || b.i - a.i);
  const [columns = 0, rows = null, ...others] = byLength.map(({ i }) => i);
  const [panels = null, fourth] = others.sort((a, b) => a - b);
  const shape = lineCount(axes, { rows, panels }) <= USUAL_LINES ? 'lines' : 'map';
  return { shape, columns, rows, panels, held: fourth === undefined ? null : { axis: fourth, value: 0 } };
}

function lengthOf(axes: readonly AxisValues[], axis: number | null): number {
  return axis === null ? 1 : (axes[axis]?.values.length ?? 1);
}

export function lineCount(
  axes: readonly AxisValues[],
  { rows, panels }: Pick<Arrangement, 'rows' | 'panels'>,
): number {
  return lengthOf(axes, rows) * lengthOf(axes, panels);
}

/** Whether a chart has lines: always with one axis, and otherwise if they are wanted and can be told apart. */
export function drawsLines(axes: readonly AxisValues[], arrangement: Arrangement): boolean {
  const { shape, rows } = arrangement;
  return rows === null || (shape === 'lines' && lineCount(axes, arrangement) <= MOST_LINES);
}

export type Place = 'columns' | 'rows' | 'panels' | 'held';

/** Returns the arrangement with `axis` moved to `place`, swapping it with the axis that was there. */
export function putAxis(arrangement: Arrangement, place: Place, axis: number): Arrangement {
  const moved = axisIn(arrangement, place);
  if (moved === null || moved === axis) return arrangement;
  const swap = (was: number | null) => (was === axis ? moved : was === moved ? axis : was);
  const { shape, columns, rows, panels, held } = arrangement;
  return {
    shape,
    columns: swap(columns) ?? columns,
    rows: swap(rows),
    panels: swap(panels),
    held:
      held === null || swap(held.axis) === held.axis
        ? held
        : { axis: swap(held.axis) ?? held.axis, value: 0 },
  };
}

export function axisIn({ columns, rows, panels, held }: Arrangement, place: Place): number | null {
  return place === 'columns'
    ? columns
    : place === 'rows'
      ? rows
      : place === 'panels'
        ? panels
        : (held?.axis ?? null);
}

export interface Panel {
  /** Index of this panel's value on the panel axis. Null if the sweep has no panel axis. */
  readonly value: number | null;
  /** Cell numbers as `cells[row][column]`, with row 0 at the bottom. */
  readonly cells: readonly (readonly number[])[];
}

/** Returns the heat map panels of an arrangement. Cells are numbered with the last axis varying fastest. */
export function panelsOf(axes: readonly AxisValues[], arrangement: Arrangement): readonly Panel[] {
  const { columns, rows, panels, held } = arrangement;
  const each = (axis: number | null) => Array.from({ length: lengthOf(axes, axis) }, (_, i) => i);
  return each(panels).map((value) => ({
    value: panels === null ? null : value,
    cells: each(rows).map((row) =>
      each(columns).map((column) => {
        const at = axes.map((_, axis) =>
          axis === columns ? column : axis === rows ? row : axis === panels ? value : (held?.value ?? 0),
        );
        return cellAt(axes, at);
      }),
    ),
  }));
}
