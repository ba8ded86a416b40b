import type { Entry, HardState, Persist, RestoredState } from '../../node/raft/types';

/** A virtual server's disk. Its content survives a crash. */
export class Disk {
  #hardState: HardState;
  readonly #entries: Entry[];
  /** Unfinished writes, oldest first. */
  #pending: Persist[] = [];

  constructor({ currentTerm, votedFor, entries }: RestoredState) {
    this.#hardState = { currentTerm, votedFor };
    this.#entries = entries.slice();
  }

  write(persist: Persist): void {
    this.#pending.push(persist);
  }

  /** Completes all pending writes up to and including this sequence number. */
  durable(sequence: number): void {
    for (let write = this.#pending[0]; write !== undefined; write = this.#pending[0]) {
      if (write.sequence > sequence) break;
      const { hardState, log } = write;
      if (hardState !== null) this.#hardState = hardState;
      if (log !== null) {
        this.#entries.length = log.fromIndex - 1;
        for (const entry of log.entries) this.#entries.push(entry);
      }
      this.#pending.shift();
    }
  }

  /** Discards pending writes and returns the state that a restarted server reads from disk. */
  restored(): RestoredState {
    this.#pending = [];
    return { ...this.#hardState, entries: this.#entries };
  }
}
