import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import type { EntryView, LogRange, LogsView, NodeLog } from '../../../shared/cluster/logView';

/** Maximum number of entries per log that can be requested from the lab. */
const MOST_ENTRIES = 200;
/** Cluster size from which only two extra entries are fetched on each side of the visible ones. */
const CROWD = 10;

/**
 * Returns the first visible log index: `wanted`, clamped to the log's end. A null `wanted` follows the newest entries.
 */
export function firstInView(wanted: LogIndex | null, lastIndex: LogIndex, columns: number): LogIndex {
  return Math.max(1, Math.min(wanted ?? Infinity, lastIndex - columns + 1));
}

/** Returns the log range to request: the visible entries plus a margin on each side for scrolling. */
export function rangeFor(wanted: LogIndex | null, columns: number, nodes: number): LogRange {
  const aside = nodes < CROWD ? columns : 2;
  if (wanted === null) return { fromIndex: null, count: Math.min(MOST_ENTRIES, columns + aside) };
  const fromIndex = Math.max(1, wanted - aside);
  return { fromIndex, count: Math.min(MOST_ENTRIES, wanted - fromIndex + columns + aside) };
}

export interface EntryPlace {
  readonly node: NodeId;
  readonly index: LogIndex;
}

export type Cell =
  | {
      readonly entry: EntryView;
      /** `open`: not known to be committed. `doomed`: a different entry is committed at this index. */
      readonly state: 'committed' | 'open' | 'doomed';
    }
  /** The node has an entry at this index, but it was not fetched. */
  | 'unknown'
  /** The node's log has no entry at this index. */
  | null;

export function cellAt(logs: LogsView, log: NodeLog, index: LogIndex): Cell {
  if (index < 1 || index > log.lastIndex) return null;
  const entry = log.entries[index - logs.fromIndex];
  if (entry === undefined) return 'unknown';
  const doomed = log.replacedFrom !== null && index >= log.replacedFrom;
  return { entry, state: doomed ? 'doomed' : index <= log.commitIndex ? 'committed' : 'open' };
}
