import { RaftLog } from '../raft/log';
import type { LoggedState, RestoredState, Snapshot } from '../raft/types';

/** Reconciles the write-ahead log and the snapshot, which are separate files, after a crash at any point. */

/** True if the log contains the snapshot's last entry, or starts right after it. */
export function reachesSnapshot({ base, entries }: LoggedState, { index, term }: Snapshot): boolean {
  const log = new RaftLog(entries, base);
  return index <= log.lastIndex && log.termAt(index) === term;
}

/**
 * Returns an empty log that starts after the snapshot, for a node that crashed between writing a snapshot and the log
 * after it. The old entries are covered by the snapshot or conflict with it. If the snapshot's term is newer, the vote
 * is cleared: the node cannot have voted in a term that it never persisted.
 */
export function restartLog(state: LoggedState, { index, term }: Snapshot): LoggedState {
  const newTerm = state.currentTerm < term && { currentTerm: term, votedFor: null };
  return { ...state, ...newTerm, base: { index, term }, entries: [] };
}

/** @param snapshot a snapshot that the log continues (see `reachesSnapshot`), or null if the node has none */
export function restore({ base, ...state }: LoggedState, snapshot: Snapshot | null): RestoredState {
  return { ...state, ...(snapshot !== null && { compacted: { base, snapshot } }) };
}
