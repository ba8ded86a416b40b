import type { LogIndex } from '../../shared/basics/ids';
import { ownVoteDurable } from './election';
import { advanceCommitIndex } from './replication';
import type { RaftState } from './state';
import type { Persist } from './types';

/** After each step: what it has changed that must be on disk; null when nothing is. */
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

/** @param kept the last entry that this write leaves as it was: later ones of earlier writes never count as durable */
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

/** All up to `sequence` is durable. A leader counts itself towards a majority once an entry is on its own disk (§5.3). */
export function persisted(state: RaftState, sequence: number): void {
  for (let write = state.unsynced[0]; write !== undefined; write = state.unsynced[0]) {
    if (write.sequence > sequence) break;
    state.durableIndex = write.lastIndex;
    state.unsynced.shift();
  }
  if (sequence === state.persistSequence) ownVoteDurable(state);
  if (state.role === 'leader') advanceCommitIndex(state);
}
