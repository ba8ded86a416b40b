import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import type { EntryHolders, EntryView, LogsView } from '../../../shared/cluster/logView';
import { shortCommand } from '../../../shared/cluster/commandWords';
import { cellAt, type EntryPlace } from '../../state/logs/logWindow';

export interface Holder {
  readonly node: NodeId;
  /**
   * State of an entry on a node. `other`: a conflicting entry is at that index. `snapshot`: the index is compacted.
   */
  readonly has: 'onDisk' | 'inMemory' | 'snapshot' | 'other' | 'nothing';
  /** Description of the conflicting entry, e.g. "x←8 of term 3" or "the no-op of term 3"; null if there is none. */
  readonly instead: string | null;
  /** Time at which the node stored the entry on disk, cluster ms, or null if unknown. */
  readonly sinceMs: number | null;
  readonly committed: boolean;
}

/** Returns a node's entry at an index, or null if the node has none or the UI has not loaded it. */
export function entryAt(logs: LogsView, { node, index }: EntryPlace): EntryView | null {
  const log = logs.nodes.find(({ id }) => id === node);
  const cell = log === undefined ? null : cellAt(logs, log, index);
  return cell === null || cell === 'unknown' ? null : cell.entry;
}

/** Returns each node's state for a log entry according to `logs`. `told` supplies the times the entry was stored. */
export function holdersOf(
  logs: LogsView,
  index: LogIndex,
  entry: EntryView,
  told: EntryHolders | null,
): readonly Holder[] {
  return logs.nodes.map((log) => {
    const found = entryAt(logs, { node: log.id, index });
    const nothing = { node: log.id, instead: null, sinceMs: null, committed: false };
    if (index <= log.compactedIndex) return { ...nothing, has: 'snapshot', committed: true };
    if (found === null) return { ...nothing, has: 'nothing' };
    if (found.term !== entry.term)
      return {
        ...nothing,
        has: 'other',
        instead: `${found.command.type === 'leader' ? 'the no-op' : shortCommand(found.command)} of term ${found.term}`,
      };
    if (log.durableIndex < index) return { ...nothing, has: 'inMemory' };
    const since =
      told?.holders.find(({ node, term }) => node === log.id && term === entry.term)?.sinceMs ?? null;
    return {
      ...nothing,
      has: 'onDisk',
      // Omit times later than the displayed log, which is in the past when the view is paused.
      sinceMs: since !== null && since <= log.atMs ? since : null,
      committed: log.commitIndex >= index,
    };
  });
}
