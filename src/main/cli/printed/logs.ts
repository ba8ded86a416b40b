import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import type { ProcessState } from '../../../shared/cluster/clusterSnapshot';
import { shortCommand } from '../../../shared/cluster/commandWords';
import type { EntryView, LogsView, NodeLog } from '../../../shared/cluster/logView';
import { inNodeColour } from '../../../terminal/io/nodeColours';
import { colors } from '../../../terminal/io/colours';

/** Width of one printed log entry in characters: command, term, status mark and trailing space. */
const CELL_WIDTH = 14;
const NAME_WIDTH = 11;
const MAX_COMMAND = 8;

/** Returns how many log entries fit on one line of a terminal with this many columns; at least 1. */
export function entriesAbreast(columns: number): number {
  return Math.max(1, Math.floor((columns - NAME_WIDTH) / CELL_WIDTH));
}

/** Formats the nodes' logs as a table, with a row per node, a column per index, and a legend. */
export function printedLogs(logs: LogsView, processes: ReadonlyMap<NodeId, ProcessState>): string {
  const length = Math.max(0, ...logs.nodes.map(({ entries }) => entries.length));
  if (length === 0)
    return logs.lastIndex === 0 ? 'No log has an entry yet.' : `The logs end at ${logs.lastIndex}.`;
  const numbers = Array.from({ length }, (_, place) => String(logs.fromIndex + place).padEnd(CELL_WIDTH));
  return [
    `${' '.repeat(NAME_WIDTH)}${colors.dim(numbers.join('').trimEnd())}`,
    ...logs.nodes.map((log) => logLine(log, logs.fromIndex, processes.get(log.id) ?? 'running')),
    ...snapshotLines(logs.nodes),
    colors.dim('x←5 ·3: term 3 · ?: not known to be committed · ✕: will be replaced'),
  ].join('\n');
}

function logLine(log: NodeLog, fromIndex: number, process: ProcessState): string {
  const state = process !== 'running' ? process : log.followers === null ? '' : 'leads';
  const name = inNodeColour(log.id, `${nodeLetter(log.id)} ${state}`.padEnd(NAME_WIDTH));
  if (log.lastIndex < fromIndex)
    return `${name}${colors.dim(log.lastIndex === 0 ? 'empty' : `ends at ${log.lastIndex}`)}`;
  const cells = log.entries.map((entry, place) => cell(entry, markAt(log, fromIndex + place)));
  return `${name}${cells.join('').trimEnd()}`;
}

function cell({ term, command }: EntryView, mark: string): string {
  if (command.type === 'snapshot') return 'snapshot'.padEnd(CELL_WIDTH);
  const short = command.type === 'leader' ? 'no-op' : shortCommand(command);
  const cut = short.length > MAX_COMMAND ? `${short.slice(0, MAX_COMMAND - 1)}…` : short;
  return `${cut} ·${term}${mark}`.padEnd(CELL_WIDTH);
}

function markAt({ replacedFrom, commitIndex }: NodeLog, index: number): string {
  if (replacedFrom !== null && index >= replacedFrom) return '✕';
  return index > commitIndex ? '?' : '';
}

function snapshotLines(nodes: readonly NodeLog[]): readonly string[] {
  return nodes
    .filter(({ compactedIndex }) => compactedIndex > 0)
    .map(({ id, compactedIndex }) =>
      colors.dim(`${nodeLetter(id)} has entries 1 to ${compactedIndex} in a snapshot.`),
    );
}
