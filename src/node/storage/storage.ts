import type { LoggedState, Persist, Snapshot } from '../raft/types';

/** Keeps a node's persistent state (Figure 2). */
export interface Storage {
  /**
   * Writes a change of state. Calls must be in sequence order. The storage's callback reports when the change is
   * durable, possibly before this method returns.
   */
  append(persist: Persist): void;
  /** Finishes pending writes and closes the storage. */
  close(): Promise<void>;
}

/** A storage that can discard old log entries (§7). */
export interface CompactingStorage extends Storage {
  /** Writes a snapshot durably, separately from the log. Rejects if the write fails. */
  saveSnapshot(snapshot: Snapshot): Promise<void>;
  /**
   * Rewrites the log without the entries that a durable snapshot covers.
   * @param state the current state, including writes that are still pending
   */
  compact(state: LoggedState): void;
}

/** Opens a storage that reports writes as durable immediately. Nothing survives the process. */
export function openMemory(onDurable: (sequence: number) => void): CompactingStorage {
  return {
    append: ({ sequence }) => {
      onDurable(sequence);
    },
    saveSnapshot: () => Promise.resolve(),
    compact: () => undefined,
    close: () => Promise.resolve(),
  };
}
