import type { LogIndex } from '../../../shared/basics/ids';
import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { EntryView, LogsView, NodeLog } from '../../../shared/cluster/logView';

/** The nodes' logs as displayed, either recorded or reconstructed for a past moment. */
export interface ShownLogs extends LogsView {
  /** True if the logs were reconstructed for an unrecorded past moment. Applied values and some entries are unknown. */
  readonly reconstructed?: true;
}

/** Whether `logs` holds every existing entry among the `columns` indices that start at `first`. */
export function covers(logs: LogsView, first: LogIndex, columns: number): boolean {
  const sent = Math.max(0, ...logs.nodes.map(({ entries }) => entries.length));
  return logs.fromIndex <= first && logs.fromIndex + sent > Math.min(logs.lastIndex, first + columns - 1);
}

export function lastIndexOf({ nodes }: ClusterSnapshot): LogIndex {
  return Math.max(0, ...nodes.map(({ lastLogIndex }) => lastLogIndex));
}

/**
 * Reconstructs the logs at a past moment, with lengths and commit indexes from the snapshot `then` and entries from the
 * present logs. An entry that a node had committed cannot have changed (§5.4). Neither has an uncommitted entry of the
 * leader's term, if the entry now committed at its index has that term too (Log Matching, §5.3).
 *
 * @param present current logs of the same cluster, or null if unknown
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
  // The leader's last log index in the oldest snapshot in which it leads. The log of a node that has committed this far
  // ends in the leader's term.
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

/** Returns the committed entries from `logs.fromIndex` on, taken from the node that has the most. */
function committedEntries(logs: LogsView | null): readonly EntryView[] {
  if (logs === null) return [];
  return logs.nodes
    .filter(({ compactedIndex }) => compactedIndex < logs.fromIndex)
    .map(({ entries, commitIndex }) => entries.slice(0, Math.max(0, commitIndex - logs.fromIndex + 1)))
    .reduce((most, entries) => (entries.length > most.length ? entries : most), []);
}
