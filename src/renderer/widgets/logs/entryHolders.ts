import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import type { EntryHolders, EntryView, LogsView } from '../../../shared/cluster/logView';
import { shortCommand } from '../../../shared/cluster/commandWords';
import { cellAt, type EntryPlace } from '../../state/logs/logWindow';

/** What one node has of an entry. */
export interface Holder {
  readonly node: NodeId;
  /** `other`: another entry has its place · `snapshot`: the entry is gone, and the node's snapshot has what it did. */
  readonly has: 'onDisk' | 'inMemory' | 'snapshot' | 'other' | 'nothing';
  /** In place of the entry: "x←8 of term 3", "the no-op of term 3". */
  readonly instead: string | null;
  /** Monotonic ms; null where it is not known. */
  readonly sinceMs: number | null;
  readonly committed: boolean;
}

/** The entry at a place, where the window has it. */
export function entryAt(logs: LogsView, { node, index }: EntryPlace): EntryView | null {
  const log = logs.nodes.find(({ id }) => id === node);
  const cell = log === undefined ? null : cellAt(logs, log, index);
  return cell === null || cell === 'unknown' ? null : cell.entry;
}

/** Who has an entry, as the nodes knew it in these logs; `told` adds since when. */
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
      // A held view knows nothing of what came later.
      sinceMs: since !== null && since <= log.atMs ? since : null,
      committed: log.commitIndex >= index,
    };
  });
}
