import { nodeLetter } from '../../../shared/basics/ids';
import type { LogsView } from '../../../shared/cluster/logView';
import { count } from '../../basics/format';
import { commandInWords } from '../../../shared/cluster/commandWords';
import { cellAt, type EntryPlace } from '../../state/logs/logWindow';

const STATES = {
  committed: 'committed',
  open: 'not known to be committed',
  doomed: 'will be replaced',
} as const;

/** Describes a log entry for screen readers, e.g. "Entry 96 on B: set x to 5, term 3, committed". */
export function entryInWords(logs: LogsView, { node, index }: EntryPlace): string {
  const where = `Entry ${count(index)} on ${nodeLetter(node)}`;
  const log = logs.nodes.find(({ id }) => id === node);
  const cell = log === undefined ? null : cellAt(logs, log, index);
  if (cell === null) return `${where}: past the end of the log`;
  if (cell === 'unknown') return `${where}: not available`;
  const { command, term } = cell.entry;
  if (command.type === 'snapshot') return `${where}: ${commandInWords(command)}`;
  return `${where}: ${commandInWords(command)}, term ${term}, ${STATES[cell.state]}`;
}
