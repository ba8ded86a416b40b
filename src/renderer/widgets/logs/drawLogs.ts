import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import type { EntryView, FollowerProgress, LogsView, NodeLog } from '../../../shared/cluster/logView';
import type { Colours } from '../ui/colours';
import { TYPE_PX } from '../ui/typeScale';
import { count } from '../../basics/format';
import { EntryPen } from './entryPen';
import { GAP_PX, type LogsLayout } from './logsLayout';
import { cellAt, type EntryPlace } from '../../state/logs/logWindow';
import type { TermColours } from './termColours';

export interface LogsPicture {
  readonly logs: LogsView;
  readonly first: LogIndex;
  /** Nodes whose process is not running. Their logs show the last known state and are drawn faded. */
  readonly still: ReadonlySet<NodeId>;
  /** The leader's matchIndex and nextIndex for each follower. Empty if there is no leader. */
  readonly progress: readonly FollowerProgress[];
  readonly leaderColour: string;
  /** Returns whether an entry was submitted from this UI's client form. */
  readonly isMine: (index: LogIndex, entry: EntryView) => boolean;
  readonly selected: EntryPlace | null;
  /** Whether to label `load` entries, which hold no key-value command, as client load. */
  readonly namesLoad: boolean;
}

/** Draws the log index above each column, skipping indexes if the labels would overlap. */
export function drawNumbers(
  context: CanvasRenderingContext2D,
  { columns, columnPx }: LogsLayout,
  heightPx: number,
  { logs, first }: Pick<LogsPicture, 'logs' | 'first'>,
  colours: Colours,
): void {
  clear(context, columns * columnPx, heightPx);
  context.font = `${TYPE_PX.small}px ${colours.font}`;
  context.fillStyle = colours.faint;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  const last = Math.min(logs.lastIndex, first + columns - 1);
  const every = Math.ceil((context.measureText(count(last)).width + 4) / columnPx);
  for (let index = first; index <= last; index++)
    if (index % every === 0)
      context.fillText(count(index), (index - first + 0.5) * columnPx - GAP_PX.x / 2, heightPx / 2);
}

export function drawLogs(
  context: CanvasRenderingContext2D,
  layout: LogsLayout,
  picture: LogsPicture,
  terms: TermColours,
  colours: Colours,
): void {
  const { logs, progress, still } = picture;
  const { columns, columnPx, rowPx } = layout;
  clear(context, columns * columnPx, rowPx * logs.nodes.length);
  const pen = new EntryPen(context, layout, terms, colours, picture.namesLoad);
  for (const [row, log] of logs.nodes.entries()) {
    const top = row * rowPx;
    context.globalAlpha = still.has(log.id) ? 0.6 : 1;
    drawRow(pen, picture, log, top);
    const known = progress.find(({ id }) => id === log.id);
    if (known !== undefined) drawProgress(context, layout, picture, known, top);
    drawCommit(context, layout, picture.first, log.commitIndex, top, colours.accent);
  }
  context.globalAlpha = 1;
}

function drawRow(
  pen: EntryPen,
  { logs, first, isMine, selected }: LogsPicture,
  log: NodeLog,
  top: number,
): void {
  const { columns } = pen.layout;
  const gone = Math.max(0, Math.min(columns, log.compactedIndex - first + 1));
  if (gone > 0) pen.drawSnapshot(gone, log.compactedIndex, top);
  for (let column = gone; column < columns; column++) {
    const index = first + column;
    const cell = cellAt(logs, log, index);
    pen.draw(cell, column, top);
    const mine = cell !== null && cell !== 'unknown' && isMine(index, cell.entry);
    if (mine) pen.mark(column, top);
  }
  const chosen = selected?.node === log.id ? selected.index - first : -1;
  if (chosen >= 0 && chosen < columns) pen.frame(chosen, top);
  if (log.lastIndex > 0 && log.lastIndex < first) pen.tellEnd(log, top);
}

/** Draws a vertical line after the entry at a node's commit index. */
function drawCommit(
  context: CanvasRenderingContext2D,
  { columns, columnPx, rowPx }: LogsLayout,
  first: LogIndex,
  commitIndex: LogIndex,
  top: number,
  colour: string,
): void {
  const behind = commitIndex - first + 1;
  if (commitIndex === 0 || behind < 0 || behind > columns) return;
  context.fillStyle = colour;
  context.fillRect(Math.max(0, behind * columnPx - GAP_PX.x / 2 - 1), top, 2, rowPx - 1);
}

/** Draws the leader's view of a follower below its entries: a line up to matchIndex and a dot at nextIndex. */
function drawProgress(
  context: CanvasRenderingContext2D,
  { columns, columnPx, rowPx }: LogsLayout,
  { first, leaderColour }: LogsPicture,
  { matchIndex, nextIndex }: FollowerProgress,
  top: number,
): void {
  const y = top + rowPx - GAP_PX.y + 1;
  context.fillStyle = leaderColour;
  const matched = Math.min(columns, matchIndex - first + 1);
  if (matched > 0) context.fillRect(0, y, matched * columnPx - GAP_PX.x, 1.5);
  const next = nextIndex - first;
  if (next < 0 || next >= columns) return;
  context.beginPath();
  context.arc((next + 0.5) * columnPx - GAP_PX.x / 2, y + 0.75, 1.6, 0, 2 * Math.PI);
  context.fill();
}

function clear(context: CanvasRenderingContext2D, width: number, height: number): void {
  const ratio = window.devicePixelRatio;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
}
