import type { LogIndex } from '../shared/basics/ids';
import type { KeyValueStore } from './kv/store';
import type { RaftCore } from './raft/core';
import { ENTRY_OBJECT_BYTES } from './raft/log';
import type { Input, Snapshot } from './raft/types';
import type { CompactingStorage } from './storage/storage';

/** In-memory size of newly applied entries that triggers a snapshot and log compaction, bytes. */
const LOG_BYTES = 8 * 2 ** 20;
/** Fraction of applied entries kept after compaction, so that a slightly lagging follower needs no snapshot. */
const KEPT_SHARE = 0.25;

export interface CompactionParts {
  readonly core: Pick<RaftCore, 'termAt' | 'configurationAt' | 'compactedIndex' | 'logged'>;
  readonly store: Pick<KeyValueStore, 'encode'>;
  readonly storage: CompactingStorage;
  readonly step: (input: Input) => void;
  /** Runs the rest of a compaction once its snapshot is saved: later if the node is paused, never if it has ended. */
  readonly proceed: (action: () => void) => void;
  /** Called when a snapshot cannot be written. */
  readonly onError: (error: unknown) => void;
  /** Size of applied entries that triggers compaction, bytes. Defaults to `LOG_BYTES`; tests use less. */
  readonly logBytes?: number;
}

/** Log compaction (§7): once the log has grown enough, replaces old entries with a snapshot of the store. */
export class Compaction {
  private bytes = 0;
  private entries = 0;
  private isSaving = false;
  private snapshotBytes = 0;

  constructor(private readonly parts: CompactionParts) {}

  /**
   * Records that `count` more entries were applied, up to `index`, and compacts if the log has grown enough.
   * @param bytes the encoded size of those entries
   */
  applied(index: LogIndex, count: number, bytes: number): void {
    this.entries += count;
    this.bytes += bytes + count * ENTRY_OBJECT_BYTES;
    if (this.bytes >= (this.parts.logBytes ?? LOG_BYTES) && !this.isSaving) this.save(index);
  }

  /** Compacts now, unless the last snapshot is still being saved or is larger than the entries applied since. */
  shorten(appliedIndex: LogIndex): void {
    if (this.bytes > this.snapshotBytes && !this.isSaving) this.save(appliedIndex);
  }

  private save(index: LogIndex): void {
    const { core, store, storage, proceed, onError } = this.parts;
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
      proceed(() => {
        this.isSaving = false;
        this.compact(snapshot, keep);
      });
    }, onError);
  }

  private compact(snapshot: Snapshot, keep: number): void {
    const { core, step, storage } = this.parts;
    // A snapshot from the leader replaced the log while this one was being saved.
    if (core.compactedIndex >= snapshot.index) return;
    step({ type: 'compact', snapshot, keep });
    // Rewrite the file without the entries kept for followers, which stay only in memory: clients wait during the
    // write.
    const { base, entries, ...hardState } = core.logged;
    const { index, term } = snapshot;
    storage.compact({ ...hardState, base: { index, term }, entries: entries.slice(index - base.index) });
  }
}
