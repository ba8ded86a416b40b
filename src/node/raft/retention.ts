import type { LogIndex } from '../../shared/basics/ids';
import { ENTRY_OBJECT_BYTES, entryBytes, type RaftLog } from './log';
import { silenceLimitMs, type Progress } from './progress';
import type { RaftState } from './state';
import type { Snapshot } from './types';

/**
 * Which entries a server keeps after a snapshot (§7). Under load, sending a snapshot can take longer than the interval
 * between two compactions. If the leader dropped the entries that follow on it, the follower would need one snapshot after
 * another and never catch up.
 */

/** The most memory that a leader spends on entries for recovering followers, bytes. */
const MAX_RETAINED_BYTES = 256 * 2 ** 20;
/** A recovery is abandoned after this many silence limits without an answer, so that a few lost messages do not undo it. */
const PATIENCE = 4;

/** The snapshot is durable. Drops the entries that it covers, except the last `keep` and those of recovering followers. */
export function compact(state: RaftState, snapshot: Snapshot, keep: number): void {
  // A leader's newer snapshot has come meanwhile.
  if (state.snapshot !== null && state.snapshot.index >= snapshot.index) return;
  state.snapshot = snapshot;
  const wanted = snapshot.index - keep;
  for (const follower of state.progress) follower.isRecovering &&= isWorthWaitingFor(state, follower, wanted);
  const recovering = state.progress.filter(({ isRecovering }) => isRecovering);
  state.log.compactTo(Math.min(wanted, ...recovering.map(resumesAfter)));
  for (const follower of state.progress)
    if (resumesAfter(follower) < state.log.base.index) follower.sending = null;
}

/** The follower needs all entries after this one. */
function resumesAfter({ sending, matchIndex }: Progress): LogIndex {
  return sending?.snapshot.index ?? matchIndex;
}

/** @param wanted the last entry that would be dropped without this follower */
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
