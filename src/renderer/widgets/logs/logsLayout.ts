import type { LogIndex } from '../../../shared/basics/ids';
import type { LogsView } from '../../../shared/cluster/logView';
import type { EntryPlace } from '../../state/logs/logWindow';

/** Grid dimensions of the log entries on the canvas, px. */
export interface LogsLayout {
  readonly columns: number;
  readonly columnPx: number;
  readonly rowPx: number;
  /** Text scale factor: 1 for entries of the default size, larger for bigger entries. */
  readonly scale: number;
}

/** Default column width, and the limits that apply when fitting whole logs into view. */
const COLUMN_PX = { usual: 50, least: 26, most: 140 };
/** Row heights: `usual` is the height above which text is scaled up; the others are limits. */
const ROW_PX = { usual: 28, least: 18, most: 48, mostFitted: 90 };
const MOST_SCALE = 2.5;
/** Minimum column count when fitting whole logs into view, so that the first few entries keep their size. */
const LEAST_COLUMNS = 5;
export const GAP_PX = { x: 3, y: 4 };

/**
 * Computes the grid for drawing logs in a canvas of the given size.
 *
 * @param entries length of the longest log, to fit it whole if possible; null sizes columns from the row height
 */
export function layoutOf(
  width: number,
  height: number,
  nodes: number,
  entries: number | null = null,
): LogsLayout {
  const mostPx = entries === null ? ROW_PX.most : ROW_PX.mostFitted;
  const rowPx = Math.min(mostPx, Math.max(ROW_PX.least, Math.floor(height / Math.max(1, nodes))));
  const fitting = (columnPx: number): number => Math.max(1, Math.floor(width / columnPx));
  const usual = fitting(COLUMN_PX.usual * Math.min(MOST_SCALE, Math.max(1, rowPx / (1.25 * ROW_PX.usual))));
  const widest = fitting(Math.min(COLUMN_PX.most, Math.max(COLUMN_PX.usual, 2 * rowPx)));
  const fitted = Math.max(entries ?? Infinity, LEAST_COLUMNS, widest);
  const columns = fitted <= fitting(COLUMN_PX.least) ? fitted : usual;
  const columnPx = width / columns;
  const scale = Math.min(MOST_SCALE, Math.max(1, Math.min(columnPx / COLUMN_PX.usual, rowPx / ROW_PX.usual)));
  return { columns, columnPx, rowPx, scale };
}

/** Returns the node and log index at a canvas point, even past the end of the log. Null if outside all rows. */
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
