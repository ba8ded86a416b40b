import { cellAt } from './grid';

/** The layout of a sweep's axes in a heat map. Each axis is given by its index in the sweep's list of axes. */
export interface Arrangement {
  readonly columns: number;
  /** Index of the vertical axis. Null for a sweep with one axis, which is drawn as a line chart. */
  readonly rows: number | null;
  /** Index of the axis that gets one small heat map per value. Null for a sweep with at most two axes. */
  readonly panels: number | null;
  /** The fourth axis, which is fixed at one value: the indices of the axis and the value. Null with fewer axes. */
  readonly held: { readonly axis: number; readonly value: number } | null;
}

type AxisValues = Parameters<typeof cellAt>[0][number];

/** Returns the default layout: longest axis horizontal, next longest vertical, and the rest in their order. */
export function arrange(axes: readonly AxisValues[]): Arrangement {
  const byLength = axes.map((axis, i) => ({ i, length: axis.values.length }));
  byLength.sort((a, b) => b.length - a.length || b.i - a.i);
  const [columns, rows, ...others] = byLength.map(({ i }) => i);
  const [panels, fourth] = others.sort((a, b) => a - b);
  return {
    columns: columns ?? 0,
    rows: rows ?? null,
    panels: panels ?? null,
    held: fourth === undefined ? null : { axis: fourth, value: 0 },
  };
}

export type Place = 'columns' | 'rows' | 'panels' | 'held';

/** Returns the arrangement with `axis` moved to `place`, swapping it with the axis that was there. */
export function putAxis(arrangement: Arrangement, place: Place, axis: number): Arrangement {
  const moved = axisIn(arrangement, place);
  if (moved === null || moved === axis) return arrangement;
  const swap = (was: number | null) => (was === axis ? moved : was === moved ? axis : was);
  const { columns, rows, panels, held } = arrangement;
  return {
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
  const lengthOf = (axis: number | null) => (axis === null ? 1 : (axes[axis]?.values.length ?? 1));
  const each = (axis: number | null) => Array.from({ length: lengthOf(axis) }, (_, i) => i);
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
