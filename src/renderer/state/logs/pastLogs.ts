import type { LogIndex } from '../../../shared/basics/ids';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { EntryView, LogsView, NodeLog } from '../../../shared/cluster/logView';

/** Logs as the window shows them. */
export interface ShownLogs extends LogsView {
  /** Of a past moment at which these entries were not watched. Uncommitted entries and applied values are unknown. */
  readonly reconstructed?: true;
}

/** Do the logs have all entries from `first` on that fit into the columns? */
export function covers(logs: LogsView, first: LogIndex, columns: number): boolean {
  const sent = Math.max(0, ...logs.nodes.map(({ entries }) => entries.length));
  return logs.fromIndex <= first && logs.fromIndex + sent > Math.min(logs.lastIndex, first + columns - 1);
}

export function lastIndexOf({ nodes }: ClusterSnapshot): LogIndex {
  return Math.max(0, ...nodes.map(({ lastLogIndex }) => lastLogIndex));
}

/**
 * The logs at a past moment. The snapshot has their lengths and commit indexes. Committed entries never change (§5.4),
 * so those come from the present.
 *
 * @param present of the same cluster; null: unknown
 */
export function reconstructLogs(then: ClusterSnapshot, present: LogsView | null): ShownLogs {
  const fromIndex = present?.fromIndex ?? 1;
  const committed = committedEntries(present);
  return {
    reconstructed: true,
    fromIndex,
    lastIndex: lastIndexOf(then),
    nodes: then.nodes.map(({ id, commitIndex, lastLogIndex }): NodeLog => ({
      id,
      atMs: 0,
      entries: committed.slice(0, Math.max(0, commitIndex - fromIndex + 1)),
      lastIndex: lastLogIndex,
      durableIndex: commitIndex,
      commitIndex,
      appliedIndex: commitIndex,
      compactedIndex: 0,
      replacedFrom: null,
      followers: null,
      values: [],
      keys: 0,
    })),
  };
}

/** From `fromIndex` on, out of the log that has the most of them. */
function committedEntries(logs: LogsView | null): readonly EntryView[] {
  if (logs === null) return [];
  return logs.nodes
    .filter(({ compactedIndex }) => compactedIndex < logs.fromIndex)
    .map(({ entries, commitIndex }) => entries.slice(0, Math.max(0, commitIndex - logs.fromIndex + 1)))
    .reduce((most, entries) => (entries.length > most.length ? entries : most), []);
}
