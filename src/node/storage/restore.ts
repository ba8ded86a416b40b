import { RaftLog } from '../raft/log';
import type { LoggedState, RestoredState, Snapshot } from '../raft/types';

/** A log and a snapshot are two files. These functions make one state of them, whenever the node was stopped. */

/** Does the log have the snapshot's last entry, so that it goes on where the snapshot ends? */
export function reachesSnapshot({ base, entries }: LoggedState, { index, term }: Snapshot): boolean {
  const log = new RaftLog(entries, base);
  return index <= log.lastIndex && log.termAt(index) === term;
}

/**
 * The node was stopped after it had written the snapshot, and before it had written the log that follows on it. Entries
 * of the old log are covered by the snapshot, or conflict with it. The node has not voted in a term that it never wrote.
 */
export function restartLog(state: LoggedState, { index, term }: Snapshot): LoggedState {
  const newTerm = state.currentTerm < term && { currentTerm: term, votedFor: null };
  return { ...state, ...newTerm, base: { index, term }, entries: [] };
}

/** @param snapshot one that the log reaches; null: the log has all entries */
export function restore({ base, ...state }: LoggedState, snapshot: Snapshot | null): RestoredState {
  return { ...state, ...(snapshot !== null && { compacted: { base, snapshot } }) };
}
