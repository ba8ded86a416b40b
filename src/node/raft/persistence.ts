import type { LogIndex } from '../../shared/basics/ids';
import { ownVoteDurable } from './election';
import { advanceCommitIndex } from './replication';
import type { RaftState } from './state';
import type { Persist } from './types';

/** Returns the write that makes the current step's changes durable, or null if no persistent state changed. */
export function takePersist(state: RaftState): Persist | null {
  const { effects, log } = state;
  const { installed, hardStateChanged } = effects;
  const changedFrom = installed === null ? effects.logChangedFrom : installed.index + 1;
  if (!hardStateChanged && changedFrom === Infinity) return null;
  state.persistSequence += 1;
  const sequence = state.persistSequence;
  if (changedFrom !== Infinity) awaitDurable(state, changedFrom - 1);
  const persist = {
    sequence,
    hardState: hardStateChanged || installed !== null ? state.hardState : null,
    log: changedFrom === Infinity ? null : { fromIndex: changedFrom, entries: log.entriesFrom(changedFrom) },
  };
  return installed === null ? persist : { ...persist, snapshot: installed };
}

/**
 * Records a pending log write.
 * @param kept the last index that the write leaves unchanged; earlier pending writes no longer count as durable beyond
 * it
 */
function awaitDurable(state: RaftState, kept: LogIndex): void {
  const newest = state.unsynced.at(-1);
  if (newest !== undefined && newest.lastIndex > kept) {
    state.unsynced = state.unsynced.map(({ sequence, lastIndex }) => ({
      sequence,
      lastIndex: Math.min(lastIndex, kept),
    }));
  }
  state.unsynced.push({ sequence: state.persistSequence, lastIndex: state.log.lastIndex });
}

/**
 * Marks all writes up to `sequence` as durable. A leader counts itself towards a majority only for durable entries
 * (§5.3).
 */
export function persisted(state: RaftState, sequence: number): void {
  for (let write = state.unsynced[0]; write !== undefined; write = state.unsynced[0]) {
    if (write.sequence > sequence) break;
    state.durableIndex = write.lastIndex;
    state.unsynced.shift();
  }
  if (sequence === state.persistSequence) ownVoteDurable(state);
  if (state.role === 'leader') advanceCommitIndex(state);
}
