import type { LogIndex } from '../shared/basics/ids';
import type { KeyValueStore } from './kv/store';
import type { RaftCore } from './raft/core';
import { ENTRY_OBJECT_BYTES } from './raft/log';
import type { Input, Snapshot } from './raft/types';
import type { CompactingStorage } from './storage/storage';

/** How much of the log is applied before old entries are given up, bytes in memory. */
const LOG_BYTES = 8 * 2 ** 20;
/** This share of the applied log is kept: who is a little behind gets entries, not a snapshot. */
const KEPT_SHARE = 0.25;

export interface CompactionParts {
  readonly core: Pick<RaftCore, 'termAt' | 'configurationAt' | 'compactedIndex' | 'logged'>;
  readonly store: Pick<KeyValueStore, 'encode'>;
  readonly storage: CompactingStorage;
  /** Hands the core an input. */
  readonly step: (input: Input) => void;
  /** A snapshot cannot be written. */
  readonly onError: (error: unknown) => void;
  /** Tests give less. */
  readonly logBytes?: number;
}

/** Log compaction (§7): once the log has grown enough, a snapshot of the store takes the place of old entries. */
export class Compaction {
  private bytes = 0;
  private entries = 0;
  private isSaving = false;
  private snapshotBytes = 0;

  constructor(private readonly parts: CompactionParts) {}

  /** So many entries more were applied, up to `index`. @param bytes that they take on their way */
  applied(index: LogIndex, count: number, bytes: number): void {
    this.entries += count;
    this.bytes += bytes + count * ENTRY_OBJECT_BYTES;
    if (this.bytes >= (this.parts.logBytes ?? LOG_BYTES) && !this.isSaving) this.save(index);
  }

  /** Compacts now, unless the last snapshot is larger than the entries that were applied since. */
  shorten(appliedIndex: LogIndex): void {
    if (this.bytes > this.snapshotBytes && !this.isSaving) this.save(appliedIndex);
  }

  private save(index: LogIndex): void {
    const { core, store, storage, onError } = this.parts;
    const keep = Math.floor(this.entries * KEPT_SHARE);
    const snapshot = {
      index,
      term: core.termAt(index),
      configuration: core.configurationAt(index),
      data: store.encode(),
    };
    this.isSaving = true;
    this.snapshotBytes = snapshot.data.length;
    this.entries = 0;
    this.bytes = 0;
    storage.saveSnapshot(snapshot).then(() => {
      this.isSaving = false;
      this.compact(snapshot, keep);
    }, onError);
  }

  private compact(snapshot: Snapshot, keep: number): void {
    const { core, step, storage } = this.parts;
    // A leader's snapshot has replaced the log meanwhile.
    if (core.compactedIndex >= snapshot.index) return;
    step({ type: 'compact', snapshot, keep });
    // Clients wait while the file is written, so what is kept for followers stays in memory alone.
    const { base, entries, ...hardState } = core.logged;
    const { index, term } = snapshot;
    storage.compact({ ...hardState, base: { index, term }, entries: entries.slice(index - base.index) });
  }
}
