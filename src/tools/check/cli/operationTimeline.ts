import { inRoom } from '../../../shared/basics/characters';
import { plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { operationRowsOf, type OperationRow } from '../../../shared/safety/operationRows';
import type { TraceEvent } from '../../../shared/safety/traceView';
import { colors } from '../../../terminal/io/colours';

const MAX_CLIENT_WIDTH = 20;
/** Timelines with at most this many columns draw each column two characters wide. */
const FEW_COLUMNS = 12;

/** Renders the operations of a linearizability violation, one per line, each with a bar from call to response. */
export function operationTimeline(events: readonly TraceEvent[]): string[] {
  const { rows, columns, omitted } = operationRowsOf(events);
  const scale = columns <= FEW_COLUMNS ? 2 : 1;
  const clients = padded(rows.map(({ client }) => inRoom(plainLine(client), MAX_CLIENT_WIDTH)));
  const bars = padded(rows.map((row) => barOf(row, scale)));
  const words = padded(rows.map((row) => plainLine(row.words)));
  const lines = rows.map(({ isOffending, origin }, at) => {
    const text = [clients[at], bars[at], words[at]].join('  ');
    const line = isOffending ? colors.red(`  > ${text}`) : `    ${text}`;
    return `${line}  ${colors.dim(origin === '' ? 'earlier history' : plainLine(origin))}`;
  });
  const more = `    ${colors.dim(`${plural(omitted, 'earlier operation')} not shown; --json lists all`)}`;
  return omitted === 0 ? lines : [more, ...lines];
}

function barOf({ from, to, isOpen }: OperationRow, scale: number): string {
  const inner = (to - from) * scale - 1;
  return `${' '.repeat(from * scale)}|${isOpen ? '.'.repeat(inner + 1) : `${'-'.repeat(inner)}|`}`;
}

function padded(texts: readonly string[]): string[] {
  const width = Math.max(...texts.map(({ length }) => length));
  return texts.map((text) => text.padEnd(width));
}
