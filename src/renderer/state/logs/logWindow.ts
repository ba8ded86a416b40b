import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import type { EntryView, LogRange, LogsView, NodeLog } from '../../../shared/cluster/logView';

/** The most entries that the lab shows at once. */
const MOST_ENTRIES = 200;
/** From this many nodes on, only what is in view is asked for, and little beside it. */
const CROWD = 10;

/** The first entry in view: the one that is wanted, as near as the logs' end allows; null follows the newest. */
export function firstInView(wanted: LogIndex | null, lastIndex: LogIndex, columns: number): LogIndex {
  return Math.max(1, Math.min(wanted ?? Infinity, lastIndex - columns + 1));
}

/** What to ask the lab for: the entries in view, and some on both sides, so that scrolling finds them there. */
export function rangeFor(wanted: LogIndex | null, columns: number, nodes: number): LogRange {
  const aside = nodes < CROWD ? columns : 2;
  if (wanted === null) return { fromIndex: null, count: Math.min(MOST_ENTRIES, columns + aside) };
  const fromIndex = Math.max(1, wanted - aside);
  return { fromIndex, count: Math.min(MOST_ENTRIES, wanted - fromIndex + columns + aside) };
}

/** An entry in one node's log. */
export interface EntryPlace {
  readonly node: NodeId;
  readonly index: LogIndex;
}

/** One place of a node's log as the window knows it. */
export type Cell =
  | {
      readonly entry: EntryView;
      /** `open`: in the log, not known to be committed · `doomed`: another entry is committed in its place. */
      readonly state: 'committed' | 'open' | 'doomed';
    }
  /** The node has an entry there that the lab was not asked for. */
  | 'unknown'
  /** Its log ends before. */
  | null;

export function cellAt(logs: LogsView, log: NodeLog, index: LogIndex): Cell {
  if (index < 1 || index > log.lastIndex) return null;
  const entry = log.entries[index - logs.fromIndex];
  if (entry === undefined) return 'unknown';
  const doomed = log.replacedFrom !== null && index >= log.replacedFrom;
  return { entry, state: doomed ? 'doomed' : index <= log.commitIndex ? 'committed' : 'open' };
}
