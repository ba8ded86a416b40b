import { formatCells, type CellRow } from '../../../src/lab/sweep/cellsCsv';
import type { SweepAxis } from '../../../src/shared/sweep/axis';

/** The cells.csv of a sweep `widths` that version 1.2.3 began. */
export function cellsCsvOf(axes: readonly SweepAxis[], cells: readonly CellRow[]): string {
  return formatCells(
    {
      sweepId: 'widths',
      versions: { raftLab: '1.2.3', node: '20' },
      sweep: { axes, base: cells[0]!.experiment },
    },
    cells,
  );
}
