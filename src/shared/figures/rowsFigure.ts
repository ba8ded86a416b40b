import type { Layer, Plot } from './plot';
import { LINE_HEIGHT_PX, tickLines } from './text';

/** A labelled estimate with its confidence interval. Null values are unknown. */
export interface FigureRow {
  readonly label: string;
  readonly look: Pick<Layer, 'name' | 'colour'>;
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

const ROW_PX = 34;
const AROUND_PX = 74;

/** Builds a plot of estimates and their intervals, one per row. The i-th row from the top has the y value −i. */
export function rowsFigure(rows: readonly FigureRow[]): Pick<Plot, 'height' | 'y' | 'layers'> {
  const lines = Math.max(1, ...rows.map(({ label }) => tickLines(label).length));
  return {
    height: AROUND_PX + rows.length * Math.max(ROW_PX, (lines + 0.5) * LINE_HEIGHT_PX),
    y: {
      label: '',
      min: 0.4 - rows.length,
      max: 0.6,
      at: rows.map((_, i) => -i).reverse(),
      isNamed: true,
      tick: (y) => rows[Math.abs(y)]?.label ?? '',
    },
    layers: rows.flatMap(({ look, value, low, high }, i): Layer[] => [
      {
        ...look,
        kind: 'spans',
        points: low === null || high === null ? [] : [{ y: -i, low, high }],
        width: 2.2,
      },
      { ...look, kind: 'dots', points: value === null ? [] : [{ x: value, y: -i }], shape: 'dot', size: 4.5 },
    ]),
  };
}
