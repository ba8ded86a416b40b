import type { Panel } from '../../../shared/sweep/arrangement';

/**
 * Returns the heatmap cell that `key` moves to from cell `from`, or null if there is none. Arrows move to the
 * neighbour, crossing horizontally into the adjacent panel; Home and End move to the ends of the row.
 */
export function moveWithin(
  panels: readonly Pick<Panel, 'cells'>[],
  from: number,
  key: string,
): number | null {
  for (const [p, panel] of panels.entries())
    for (const [row, cells] of panel.cells.entries()) {
      const column = cells.indexOf(from);
      if (column < 0) continue;
      switch (key) {
        case 'ArrowLeft':
          return cells[column - 1] ?? panels[p - 1]?.cells[row]?.at(-1) ?? null;
        case 'ArrowRight':
          return cells[column + 1] ?? panels[p + 1]?.cells[row]?.[0] ?? null;
        case 'ArrowUp':
          return panel.cells[row + 1]?.[column] ?? null;
        case 'ArrowDown':
          return panel.cells[row - 1]?.[column] ?? null;
        case 'Home':
          return cells[0] ?? null;
        case 'End':
          return cells.at(-1) ?? null;
        default:
          return null;
      }
    }
  return null;
}
