import { ink, type ColourName } from './look';
import { element, type SvgElement } from './svg';
import { text } from './text';

export interface CellLook {
  /** The colour of the hatching if there is one, otherwise of the cell. */
  readonly colour: ColourName;
  readonly isHatched?: boolean;
  readonly text?: string;
  /** The colour of the cell's text, cross and frame. */
  readonly ink?: ColourName;
  /** Whether to draw a cross if the text does not fit. Marks a cell that failed without a value. */
  readonly crossed?: boolean;
  /** The cell's outline: solid for `sure`, dashed for `unsure`. */
  readonly frame?: 'sure' | 'unsure';
}

const HATCH_PX = 5;
const FRAME_INSET_PX = 2.5;

/** Renders a heat map cell. The first element returned is the cell's background. */
export function cellSvg(cell: CellLook, width: number, height: number, hasText: boolean): SvgElement[] {
  const { colour, isHatched = false, ink: inkName = 'ink', frame } = cell;
  const rx = Math.min(4, width / 5, height / 5);
  const pen = { fill: 'none', stroke: ink(inkName), 'stroke-width': 1.6 };
  const fill = ink(isHatched ? 'inset' : colour);
  const parts = [element('rect', { width, height, rx, fill })];
  if (isHatched)
    parts.push(element('path', { d: hatchPath(width, height), stroke: ink(colour), 'stroke-opacity': 0.6 }));
  if (frame !== undefined) {
    const inset = Math.min(FRAME_INSET_PX, height / 8);
    const box = { x: inset, y: inset, width: width - 2 * inset, height: height - 2 * inset, rx: rx / 2 };
    parts.push(
      element('rect', { ...box, ...pen, 'stroke-dasharray': frame === 'unsure' ? '5 3' : undefined }),
    );
  }
  if (hasText && cell.text !== undefined)
    parts.push(
      text(cell.text, width / 2, height / 2 + 4, { anchor: 'middle', colour: inkName, weight: 540 }),
    );
  else if (cell.crossed === true)
    parts.push(element('path', { d: `M${width / 2 - 3} ${height / 2 - 3}l6 6m0 -6l-6 6`, ...pen }));
  return parts;
}

/** Builds hatching from individual lines, because an SVG pattern needs an id, which could collide on a page. */
function hatchPath(width: number, height: number): string {
  const n = Math.round((width + height) / HATCH_PX);
  return Array.from({ length: n }, (_, i) => {
    const sum = Math.round((10 * (i + 0.5) * (width + height)) / n) / 10;
    const [fromY, toX] = [Math.min(sum, height), Math.min(sum, width)];
    return `M${(sum - fromY).toFixed(1)} ${fromY}L${toX} ${(sum - toX).toFixed(1)}`;
  }).join('');
}
