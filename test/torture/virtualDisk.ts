import { LOG_START } from '../../src/node/raft/log';
import type { LoggedState, Persist, RestoredState, Snapshot } from '../../src/node/raft/types';
import { reachesSnapshot, restartLog, restore } from '../../src/node/storage/restore';
import type { CompactingStorage } from '../../src/node/storage/storage';

/** One of the storage's writes, until the disk has it. */
interface Write {
  readonly apply: () => void;
  readonly done: () => void;
}

/**
 * A server's disk in virtual time. It keeps writes in order, each durable after a while. A power cut loses those that are
 * not durable, but for the first few, which may have reached the disk all the same.
 */
export class VirtualDisk {
  #log: LoggedState = { currentTerm: 0, votedFor: null, base: LOG_START, entries: [] };
  #snapshot: Snapshot | null = null;
  #writes: Write[] = [];

  constructor(private readonly later: (action: () => void) => void) {}

  /** @param onDurable hears the highest sequence that is durable */
  open(onDurable: (sequence: number) => void): CompactingStorage {
    return {
      append: (persist) => {
        const { sequence } = persist;
        this.#write({
          apply: () => {
            this.#append(persist);
          },
          done: () => {
            onDurable(sequence);
          },
        });
      },
      saveSnapshot: (snapshot) =>
        new Promise((resolve) => {
          this.#write({ apply: () => (this.#snapshot = snapshot), done: resolve });
        }),
      compact: (state) => {
        this.#write({ apply: () => (this.#log = state), done: () => undefined });
      },
      close: () => Promise.resolve(),
    };
  }

  /** @param written so many of the writes that are under way have reached the disk */
  cutPower(written: number): void {
    for (const { apply } of this.#writes.slice(0, written)) apply();
    this.#writes = [];
  }

  /** What a server finds when it starts. */
  read(): RestoredState {
    const snapshot = this.#snapshot;
    if (snapshot !== null && !reachesSnapshot(this.#log, snapshot))
      this.#log = restartLog(this.#log, snapshot);
    return restore(this.#log, snapshot);
  }

  #write(write: Write): void {
    this.#writes.push(write);
    this.later(() => {
      // Gone in a power cut, or done with one after it.
      const at = this.#writes.indexOf(write);
      if (at < 0) return;
      for (const { apply, done } of this.#writes.splice(0, at + 1)) {
        apply();
        done();
      }
    });
  }

  #append({ hardState, log, snapshot }: Persist): void {
    if (hardState !== null) this.#log = { ...hardState, base: this.#log.base, entries: this.#log.entries };
    if (snapshot !== undefined) {
      this.#snapshot = snapshot;
      this.#log = {
        ...this.#log,
        base: { index: snapshot.index, term: snapshot.term },
        entries: log?.entries ?? [],
      };
    } else if (log !== null) {
      const kept = this.#log.entries.slice(0, log.fromIndex - 1 - this.#log.base.index);
      this.#log = { ...this.#log, entries: [...kept, ...log.entries] };
    }
  }
}
