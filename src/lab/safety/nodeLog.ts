import type { LogIndex, Term } from '../../shared/basics/ids';
import type { EntryMarks } from '../../shared/safety/raftEvent';

/** A `started` or `wrote` event without its entries. */
export interface LogChange {
  readonly type: 'started' | 'wrote';
  readonly node: string;
  readonly order: number;
  /** Lower bound on the node's current term at the time of the change. */
  readonly term: Term;
  readonly atMs: number | undefined;
  readonly file: string | undefined;
  readonly line: number | undefined;
}

/** One node's copy of an entry. Copies link backwards, so an overwritten log stays readable from its last entry. */
export interface LogEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly digest: number;
  readonly writtenBy: LogChange;
  /** The preceding entry. Null at the start of the log, after a snapshot, or if older entries were discarded. */
  previous: LogEntry | null;
}

export function isSameEntry(a: LogEntry, b: LogEntry): boolean {
  return a.term === b.term && a.digest === b.digest;
}

export class LogView {
  /** Entries up to and including this index are in a snapshot or were discarded to save memory. */
  readonly afterIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly #last: LogEntry | null;
  #cursor: LogEntry | null;

  constructor(afterIndex: LogIndex, last: LogEntry | null) {
    this.afterIndex = afterIndex;
    this.lastIndex = last?.index ?? afterIndex;
    this.#last = last;
    this.#cursor = last;
  }

  /** Returns the entry at `index`, or null. Takes constant time if indexes are read in descending order. */
  at(index: LogIndex): LogEntry | null {
    if (index <= this.afterIndex || index > this.lastIndex) return null;
    let entry = this.#cursor !== null && this.#cursor.index >= index ? this.#cursor : this.#last;
    while (entry !== null && entry.index > index && entry.previous !== null) entry = entry.previous;
    this.#cursor = entry;
    return entry?.index === index ? entry : null;
  }

  /** Whether the log lacks this entry. Entries covered by a snapshot are assumed to be present. */
  lacks(entry: LogEntry): boolean {
    const own = this.at(entry.index);
    return own === null ? entry.index > this.lastIndex : !isSameEntry(own, entry);
  }
}

/** A node's current log, rebuilt from that node's events. Old entries may be discarded to save memory. */
export class NodeLog {
  #afterIndex: LogIndex = 0;
  #entries: LogEntry[] = [];

  /** Entries up to and including this index are in a snapshot or were discarded to save memory. */
  get afterIndex(): LogIndex {
    return this.#afterIndex;
  }

  get lastIndex(): LogIndex {
    return this.#afterIndex + this.#entries.length;
  }

  at(index: LogIndex): LogEntry | null {
    return index > this.#afterIndex ? (this.#entries[index - this.#afterIndex - 1] ?? null) : null;
  }

  view(): LogView {
    return new LogView(this.#afterIndex, this.at(this.lastIndex));
  }

  /**
   * Replaces the log from `fromIndex` on. Leading entries that the log already has keep their existing objects.
   *
   * @returns the first index that changed, or the index after the last entry written if none did
   */
  replaceFrom(fromIndex: LogIndex, { terms, digests }: EntryMarks, writtenBy: LogChange): LogIndex {
    if (fromIndex <= this.#afterIndex || fromIndex > this.lastIndex + 1) {
      this.#afterIndex = fromIndex - 1;
      this.#entries = [];
    }
    let same = 0;
    for (; same < terms.length; same += 1) {
      const own = this.at(fromIndex + same);
      if (own === null || own.term !== terms[same] || own.digest !== digests[same]) break;
    }
    const changedFrom = fromIndex + same;
    if (changedFrom <= this.lastIndex) this.#entries.length = changedFrom - this.#afterIndex - 1;
    let previous = this.at(changedFrom - 1);
    for (let i = same; i < terms.length; i += 1) {
      previous = { index: fromIndex + i, term: terms[i] ?? 0, digest: digests[i] ?? 0, writtenBy, previous };
      this.#entries.push(previous);
    }
    return changedFrom;
  }

  /** Replaces the entries up to `index`, which may be beyond the end, with a snapshot. Later entries are kept. */
  compactTo(index: LogIndex): void {
    if (index <= this.#afterIndex) return;
    this.#entries = this.#entries.slice(index - this.#afterIndex);
    this.#afterIndex = index;
  }

  /** Discards the entries up to `index` so that they can be garbage collected. */
  forgetTo(index: LogIndex): void {
    const next = this.at(index + 1);
    if (next !== null) next.previous = null;
    this.compactTo(Math.min(index, this.lastIndex));
  }
}
