import type { LogIndex } from '../../shared/basics/ids';
import { ENTRY_OBJECT_BYTES, entryBytes, type RaftLog } from './log';
import { silenceLimitMs, type Progress } from './progress';
import type { RaftState } from './state';
import type { Snapshot } from './types';

/**
 * Decides which entries a server keeps after a snapshot (§7). Under load, sending a snapshot can take longer than the
 * interval between compactions. If the leader dropped the entries after that snapshot, the follower would need one
 * snapshot after another and never catch up.
 */

/** Maximum memory that a leader spends on entries kept for followers that are recovering from a snapshot, bytes. */
const MAX_RETAINED_BYTES = 256 * 2 ** 20;
/**
 * How long a leader keeps entries for a silent recovering follower, in multiples of `silenceLimitMs`. More than 1, so
 * that a few lost messages do not abort the recovery.
 */
const PATIENCE = 4;

/**
 * Drops the entries that a durable snapshot covers, except the last `keep` and those that recovering followers need.
 */
export function compact(state: RaftState, snapshot: Snapshot, keep: number): void {
  // A newer snapshot from the leader was installed in the meantime.
  if (state.snapshot !== null && state.snapshot.index >= snapshot.index) return;
  state.snapshot = snapshot;
  const wanted = snapshot.index - keep;
  for (const follower of state.progress) follower.isRecovering &&= isWorthWaitingFor(state, follower, wanted);
  const recovering = state.progress.filter(({ isRecovering }) => isRecovering);
  state.log.compactTo(Math.min(wanted, ...recovering.map(resumesAfter)));
  for (const follower of state.progress)
    if (resumesAfter(follower) < state.log.base.index) follower.sending = null;
}

/** Returns the index after which the follower needs log entries: the end of its snapshot, or its `matchIndex`. */
function resumesAfter({ sending, matchIndex }: Progress): LogIndex {
  return sending?.snapshot.index ?? matchIndex;
}

/**
 * True if compaction should keep entries for a recovering follower: it is alive, still behind, and within the memory
 * limit.
 * @param wanted the last index that would be dropped without this follower
 */
function isWorthWaitingFor({ log, nowMs, timing }: RaftState, follower: Progress, wanted: LogIndex): boolean {
  const after = resumesAfter(follower);
  const hasCaughtUp = follower.sending === null && after >= wanted;
  const isDown = nowMs - follower.lastContactMs > PATIENCE * silenceLimitMs(timing);
  if (hasCaughtUp || isDown || after < log.base.index) return false;
  return memoryBytes(log, after + 1, wanted) <= MAX_RETAINED_BYTES;
}

function memoryBytes(log: RaftLog, from: LogIndex, to: LogIndex): number {
  let bytes = 0;
  for (let index = from; index <= to; index += 1)
    bytes += entryBytes(log.entryAt(index)) + ENTRY_OBJECT_BYTES;
  return bytes;
}
