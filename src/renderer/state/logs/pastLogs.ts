import type { LogIndex } from '../../../shared/basics/ids';
import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { EntryView, LogsView, NodeLog } from '../../../shared/cluster/logView';

/** Logs as the window shows them. */
export interface ShownLogs extends LogsView {
  /** Of a past moment at which these entries were not watched. Applied values and some entries are unknown. */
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
 * The logs at a past moment. The snapshot has their lengths and commit indexes, and the entries come from the present.
 * An entry that a node had committed has not changed since (§5.4). Nor has a later one that is known to have been of the
 * leader's term, if the entry now committed at its index is of that term too (Log Matching, §5.3).
 *
 * @param present of the same cluster; null: unknown
 * @param history snapshots of that cluster, oldest first
 */
export function reconstructLogs(
  then: ClusterSnapshot,
  present: LogsView | null,
  history: readonly (ClusterSnapshot | null)[],
): ShownLogs {
  const fromIndex = present?.fromIndex ?? 1;
  const committed = committedEntries(present);
  const leadersLog = (snapshot: ClusterSnapshot | null) =>
    snapshot?.nodes.find(({ role, currentTerm }) => role === 'leader' && currentTerm === then.term);
  // From this index on, every entry that is committed in this term, or follows one that is, is of this term.
  const termFrom = leadersLog(history.find(leadersLog) ?? null)?.lastLogIndex ?? Infinity;
  const lastOfTerm = fromIndex + committed.findLastIndex(({ term }) => term === then.term);
  const hasTerm = lastOfTerm >= fromIndex;

  function logOf({ id, role, currentTerm, commitIndex, lastLogIndex }: NodeSnapshot): NodeLog {
    const endsInTerm = currentTerm === then.term && (role === 'leader' || commitIndex >= termFrom);
    const known = Math.max(commitIndex, endsInTerm && hasTerm ? Math.min(lastLogIndex, lastOfTerm) : 0);
    return {
      id,
      atMs: 0,
      entries: committed.slice(0, Math.max(0, known - fromIndex + 1)),
      lastIndex: lastLogIndex,
      durableIndex: commitIndex,
      commitIndex,
      appliedIndex: commitIndex,
      compactedIndex: 0,
      replacedFrom: null,
      followers: null,
      values: [],
      keys: 0,
    };
  }

  return { reconstructed: true, fromIndex, lastIndex: lastIndexOf(then), nodes: then.nodes.map(logOf) };
}

/** From `fromIndex` on, out of the log that has the most of them. */
function committedEntries(logs: LogsView | null): readonly EntryView[] {
  if (logs === null) return [];
  return logs.nodes
    .filter(({ compactedIndex }) => compactedIndex < logs.fromIndex)
    .map(({ entries, commitIndex }) => entries.slice(0, Math.max(0, commitIndex - logs.fromIndex + 1)))
    .reduce((most, entries) => (entries.length > most.length ? entries : most), []);
}
