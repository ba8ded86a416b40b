import type { LogIndex } from '../../../shared/basics/ids';
import type { LogsView } from '../../../shared/cluster/logView';
import type { EntryPlace } from '../../state/logs/logWindow';

/** Where the entries are on the canvas, px. */
export interface LogsLayout {
  readonly columns: number;
  readonly columnPx: number;
  readonly rowPx: number;
}

/** The least width of a column, and heights between which rows are. */
const COLUMN_PX = 42;
const ROW_PX = { least: 15, most: 34 };
/** Between two entries, and between two rows. */
export const GAP_PX = { x: 3, y: 4 };

export function layoutOf(width: number, height: number, nodes: number): LogsLayout {
  const columns = Math.max(1, Math.floor(width / COLUMN_PX));
  const rowPx = Math.floor(height / Math.max(1, nodes));
  return {
    columns,
    columnPx: width / columns,
    rowPx: Math.min(ROW_PX.most, Math.max(ROW_PX.least, rowPx)),
  };
}

/** The entry at a point of the canvas, whether a log reaches there or not. */
export function placeAt(
  layout: LogsLayout,
  logs: LogsView,
  first: LogIndex,
  x: number,
  y: number,
): EntryPlace | null {
  const log = logs.nodes[Math.floor(y / layout.rowPx)];
  if (log === undefined) return null;
  const column = Math.min(layout.columns - 1, Math.max(0, Math.floor(x / layout.columnPx)));
  return { node: log.id, index: first + column };
}
