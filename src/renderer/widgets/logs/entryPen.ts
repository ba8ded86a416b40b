import { inRoom } from '../../../shared/basics/characters';
import type { LogIndex } from '../../../shared/basics/ids';
import { faded, type Colours } from '../ui/colours';
import { TYPE_PX } from '../ui/typeScale';
import { count } from '../../basics/format';
import { isOfLoad, shortCommand } from '../../../shared/cluster/commandWords';
import { GAP_PX, type LogsLayout } from './logsLayout';
import type { NodeLog } from '../../../shared/cluster/logView';
import type { Cell } from '../../state/logs/logWindow';
import type { TermColours } from './termColours';
import { Tiles } from './tiles';

/** Minimum entry height at which the term is drawn on a second line, below the command. */
const TWO_LINES_PX = 24;
const PAD_PX = 2;
const CORNER_PX = 3;
const HATCH_PX = 6;
/** How much of an entry's growth its command and its term follow. Neither is smaller than `TYPE_PX.small`. */
const GROWTH = { command: 0.85, term: 0.7 };

const tiles = new Tiles();

/** Draws individual log entries on a canvas, reusing cached images of entries that look the same. */
export class EntryPen {
  readonly #hatch: CanvasPattern | null;
  readonly #commandFont: string;
  readonly #termFont: string;
  readonly #characterPx: number;
  readonly #termCharacterPx: number;

  constructor(
    private readonly context: CanvasRenderingContext2D,
    readonly layout: LogsLayout,
    private readonly terms: TermColours,
    private readonly colours: Colours,
    /** Whether to label `load` entries as client load. False if they merely fill a scenario's initial logs. */
    private readonly namesLoad: boolean,
  ) {
    this.#hatch = hatching(context, colours);
    const sizeOf = (growth: number) => TYPE_PX.small * Math.max(1, growth * layout.scale);
    this.#termFont = `${sizeOf(GROWTH.term)}px ${colours.mono}`;
    this.#commandFont = `560 ${sizeOf(GROWTH.command)}px ${colours.mono}`;
    context.font = this.#termFont;
    this.#termCharacterPx = context.measureText('0').width;
    context.font = this.#commandFont;
    this.#characterPx = context.measureText('0').width;
  }

  draw(cell: Cell, column: number, top: number): void {
    if (cell === null) return;
    if (cell === 'unknown') {
      this.#paint(cell, column, top);
      return;
    }
    const { context, layout, terms, colours } = this;
    const { term, command } = cell.entry;
    const [x, width, height] = this.#box(column);
    // The cache key includes the character width, which changes when the font finishes loading.
    const style = [colours.terms[terms.of(term)], colours.text, this.#characterPx, this.namesLoad];
    const look = [...style, cell.state, term, command.type, shortCommand(command)].join();
    tiles.copy(context, [x, top, width, height], look, (tile) => {
      new EntryPen(tile, layout, terms, colours, this.namesLoad).#paint(cell, 0, 0);
    });
  }

  #paint(cell: NonNullable<Cell>, column: number, top: number): void {
    const { context, colours } = this;
    const [x, width, height] = this.#box(column);
    context.beginPath();
    context.roundRect(x, top, width, height, CORNER_PX);
    if (cell === 'unknown') {
      context.fillStyle = colours.line;
      context.fill();
      return;
    }
    const ground = colours.terms[this.terms.of(cell.entry.term)] ?? colours.line;
    context.fillStyle = cell.state === 'committed' ? ground : faded(ground, 0.4);
    context.fill();
    if (cell.state === 'open') this.#hatchOver();
    if (cell.state !== 'committed') this.#edge(cell.state, x, top, width, height);
    this.#write(cell, x, top, width, height);
  }

  /** Draws a snapshot bar over the first `columns` visible columns, whose entries have been compacted. */
  drawSnapshot(columns: number, compactedIndex: LogIndex, top: number): void {
    const { context, colours, layout } = this;
    const [x, , height] = this.#box(0);
    const width = columns * layout.columnPx - GAP_PX.x;
    context.fillStyle = colours.line;
    context.beginPath();
    context.roundRect(x, top, width, height, CORNER_PX);
    context.fill();
    context.font = `${TYPE_PX.small}px ${colours.font}`;
    const texts = [`in a snapshot up to entry ${count(compactedIndex)}`, 'in a snapshot', 'gone'];
    const text = texts.find((one) => context.measureText(one).width <= width - 2 * PAD_PX);
    if (text === undefined) return;
    context.fillStyle = colours.soft;
    context.textAlign = 'right';
    context.textBaseline = 'middle';
    context.fillText(text, x + width - 2 * PAD_PX, top + height / 2 + 0.5);
  }

  /** Draws an accent-coloured corner on an entry to show that it was submitted from this UI. */
  mark(column: number, top: number): void {
    const [x, width] = this.#box(column);
    const { context } = this;
    context.fillStyle = this.colours.accent;
    context.beginPath();
    context.moveTo(x + width - 8, top);
    context.lineTo(x + width, top);
    context.lineTo(x + width, top + 8);
    context.fill();
  }

  frame(column: number, top: number): void {
    const [x, width, height] = this.#box(column);
    const { context } = this;
    context.strokeStyle = this.colours.text;
    context.lineWidth = 2;
    context.beginPath();
    context.roundRect(x, top + 1, width, height - 2, CORNER_PX);
    context.stroke();
  }

  /** Draws "← ends at N" in the row of a log that ends before the visible range. */
  tellEnd({ lastIndex, replacedFrom }: NodeLog, top: number): void {
    const { context, colours } = this;
    context.font = `${TYPE_PX.small}px ${colours.font}`;
    context.fillStyle = replacedFrom === null ? colours.faint : colours.bad;
    context.textAlign = 'left';
    context.textBaseline = 'middle';
    const doomed = replacedFrom === null ? '' : `, and will be replaced from ${count(replacedFrom)} on`;
    context.fillText(`← ends at ${count(lastIndex)}${doomed}`, PAD_PX, top + this.#box(0)[2] / 2);
  }

  #box(column: number): readonly [x: number, width: number, height: number] {
    const { columnPx, rowPx } = this.layout;
    return [column * columnPx, columnPx - GAP_PX.x, rowPx - GAP_PX.y];
  }

  #hatchOver(): void {
    if (this.#hatch === null) return;
    this.context.fillStyle = this.#hatch;
    this.context.fill();
  }

  #edge(state: 'open' | 'doomed', x: number, top: number, width: number, height: number): void {
    const { context, colours } = this;
    const doomed = state === 'doomed';
    context.strokeStyle = doomed ? colours.bad : colours.soft;
    context.lineWidth = doomed ? 1.5 : 1;
    context.setLineDash(doomed ? [] : [3, 2]);
    context.beginPath();
    context.roundRect(x + 0.75, top + 0.75, width - 1.5, height - 1.5, CORNER_PX);
    context.stroke();
    context.setLineDash([]);
  }

  #write(cell: Exclude<Cell, 'unknown' | null>, x: number, top: number, width: number, height: number): void {
    const { context, colours } = this;
    const twoLines = height >= TWO_LINES_PX;
    const term = `t${cell.entry.term}`;
    const aside = twoLines ? 0 : term.length * this.#termCharacterPx + 2;
    const quiet = !('key' in cell.entry.command) || isOfLoad(cell.entry.command);
    const room = (width - 2 * PAD_PX - aside) / this.#characterPx;
    const whole = shortCommand(cell.entry.command);
    const isEmpty = cell.entry.command.type === 'load' && !this.namesLoad;
    const command = isEmpty || (quiet && whole.length > room) ? '' : inRoom(whole, room);
    const doomed = cell.state === 'doomed';
    const middle = top + height / 2 + 0.5;
    const commandY = twoLines ? top + height * 0.3 : middle;
    const centre = x + (width - aside) / 2;

    context.textBaseline = 'middle';
    context.textAlign = 'center';
    if (twoLines && (command === '' || cell.entry.command.type === 'leader')) {
      context.font = `600 ${TYPE_PX.small * this.layout.scale}px ${colours.mono}`;
      context.fillStyle = doomed ? colours.bad : colours.text;
      context.fillText(term, centre, middle, width - PAD_PX);
      return;
    }
    context.font = this.#commandFont;
    context.fillStyle = doomed ? colours.bad : quiet ? colours.soft : colours.text;
    context.fillText(command, centre, commandY);
    if (doomed) {
      const half = Math.max(4, (command.length * this.#characterPx) / 2 + 1);
      context.fillRect(centre - half, commandY, 2 * half, 1);
    }
    context.font = this.#termFont;
    context.fillStyle = doomed ? colours.bad : colours.soft;
    if (!twoLines) context.textAlign = 'right';
    context.fillText(term, twoLines ? centre : x + width - PAD_PX, twoLines ? top + height * 0.76 : middle);
  }
}

const hatchings = new Map<string, CanvasPattern | null>();

/** Returns a diagonal hatch pattern, cached per theme. */
function hatching(context: CanvasRenderingContext2D, { soft }: Colours): CanvasPattern | null {
  const known = hatchings.get(soft);
  if (known !== undefined) return known;
  const tile = document.createElement('canvas');
  tile.width = tile.height = HATCH_PX;
  const pen = tile.getContext('2d');
  if (pen === null) return null;
  pen.strokeStyle = faded(soft, 0.3);
  pen.lineWidth = 1.2;
  pen.beginPath();
  for (const shift of [-HATCH_PX, 0, HATCH_PX]) {
    pen.moveTo(shift - 1, HATCH_PX + 1);
    pen.lineTo(shift + HATCH_PX + 1, -1);
  }
  pen.stroke();
  const pattern = context.createPattern(tile, 'repeat');
  hatchings.set(soft, pattern);
  return pattern;
}
