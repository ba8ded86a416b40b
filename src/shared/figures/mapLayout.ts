/** The inputs that determine a heat map's cell size. Lengths are in px. */
export interface MapSpec {
  readonly width: number;
  readonly height: number;
  readonly panels: number;
  readonly rows: number;
  readonly columns: number;
  /** Length of the longest row label, in characters. */
  readonly rowLetters: number;
  /** Whether every row needs room for its label. */
  readonly hasNamedRows?: boolean | undefined;
  /** Length of the longest column label, in characters, if every column has an upright label. */
  readonly uprightLetters?: number;
}

export interface MapLayout {
  readonly width: number;
  readonly height: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  /** Width of the margin left of the cells, which holds the row labels and the axis title, px. */
  readonly left: number;
  /** Height of the margin below the cells, which holds the column labels and the axis title, px. */
  readonly bottom: number;
  readonly panels: readonly PanelLayout[];
  readonly panelWidth: number;
  readonly panelHeight: number;
}

export interface PanelLayout {
  /** The x coordinate of the panel's top-left cell corner, px. */
  readonly x: number;
  readonly y: number;
  /** Whether the panel is leftmost in its row, and so shows the row labels. */
  readonly first: boolean;
  /** Whether the panel is lowest in its column, and so shows the column labels. */
  readonly last: boolean;
}

const LETTER_PX = 6.4;
export const GAP_PX = 2;
export const TITLE_PX = 22;
const COLUMN_LABELS_PX = 38;
const BETWEEN_PX = 18;
const AXIS_NAME_PX = 20;
const LARGEST_CELL = { width: 150, height: 84 };
const LEAST_CELL_PX = 7;
/** The smallest cell that, with its gap, is as thick as a line of text. */
const LABELLED_CELL_PX = 11;

/** Chooses the arrangement of heat map panels that gives the largest cells, in whole pixels. */
export function mapLayout(spec: MapSpec): MapLayout {
  const candidates = Array.from({ length: spec.panels }, (_, i) => layoutIn(spec, i + 1));
  const [first] = candidates;
  if (first === undefined) throw new RangeError('a map has at least one panel');
  return candidates.reduce((best, next) => (sizeOf(next) > sizeOf(best) ? next : best), first);
}

/** Scores a layout by its cell size. Cells that show numbers need about twice as much width as height. */
function sizeOf({ cellWidth, cellHeight }: MapLayout): number {
  return Math.min(cellWidth / 2, cellHeight);
}

function layoutIn(spec: MapSpec, across: number): MapLayout {
  const down = Math.ceil(spec.panels / across);
  const title = spec.panels > 1 ? TITLE_PX : 4;
  const left = AXIS_NAME_PX + Math.ceil(spec.rowLetters * LETTER_PX) + 8;
  const { uprightLetters = 0, hasNamedRows = false } = spec;
  const bottom = COLUMN_LABELS_PX + Math.ceil(uprightLetters * LETTER_PX);
  const roomX = spec.width - left - (across - 1) * BETWEEN_PX - 2;
  const roomY = spec.height - bottom - down * title - (down - 1) * BETWEEN_PX;
  const cellWidth = cellSize(roomX / across, spec.columns, LARGEST_CELL.width, uprightLetters > 0);
  const cellHeight = cellSize(roomY / down, spec.rows, LARGEST_CELL.height, hasNamedRows);
  const panelWidth = spec.columns * (cellWidth + GAP_PX) - GAP_PX;
  const panelHeight = spec.rows * (cellHeight + GAP_PX) - GAP_PX;
  const panels = Array.from({ length: spec.panels }, (_, i) => ({
    x: left + (i % across) * (panelWidth + BETWEEN_PX),
    y: title + Math.floor(i / across) * (panelHeight + title + BETWEEN_PX),
    first: i % across === 0,
    last: i + across >= spec.panels,
  }));
  return {
    width: left + across * (panelWidth + BETWEEN_PX) - BETWEEN_PX,
    height: down * (panelHeight + title + BETWEEN_PX) - BETWEEN_PX + bottom,
    cellWidth,
    cellHeight,
    left,
    bottom,
    panels,
    panelWidth,
    panelHeight,
  };
}

function cellSize(room: number, cells: number, largest: number, isLabelled: boolean): number {
  const least = isLabelled ? LABELLED_CELL_PX : LEAST_CELL_PX;
  return Math.max(least, Math.min(largest, Math.floor((room + GAP_PX) / cells) - GAP_PX));
}

export function fits({ cellWidth, cellHeight }: MapLayout, letters: number): boolean {
  return cellHeight >= 15 && cellWidth >= letters * LETTER_PX + 4;
}

/** Returns the smallest n such that drawing every n-th label avoids overlaps. */
export function labelStep(cellPx: number, letters: number): number {
  return Math.max(1, Math.ceil((letters * LETTER_PX + 4) / (cellPx + GAP_PX)));
}
