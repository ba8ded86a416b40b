import type { LogIndex, Term } from '../../shared/basics/ids';
import { CONFIGURATION_BYTES, Configurations, type ConfigurationAt } from './configuration';
import type { Configuration, Entry, LogPosition } from './types';

/** Bytes that an entry takes in an AppendEntries besides its command. */
export const ENTRY_OVERHEAD_BYTES = 9;

export function entryBytes(entry: Entry): number {
  if (entry.command !== null) return ENTRY_OVERHEAD_BYTES + entry.command.length;
  return ENTRY_OVERHEAD_BYTES + (entry.configuration === undefined ? 0 : CONFIGURATION_BYTES);
}

/** What an entry takes in memory besides its command, about. */
export const ENTRY_OBJECT_BYTES = 200;

/** Before the first entry of all. */
export const LOG_START: LogPosition = { index: 0, term: 0 };

const NOBODY: ConfigurationAt = { index: 0, configuration: { voters: [], learners: [] } };

/**
 * The replicated log (§5.3). Entries count from 1. The oldest can be gone, once a snapshot has what they did (§7): the
 * log then begins after its `base`. What is gone is committed, so every log that a later leader has agrees with it.
 */
export class RaftLog {
  /** Entry `index` stands at `index - base.index - 1`. */
  #entries: Entry[];
  #base: LogPosition;
  /** Kept by the log itself, as its entries decide who is in the cluster. */
  #configurations: Configurations;

  /** @param first the configuration that an entry at or after `base` has found */
  constructor(entries: readonly Entry[], base: LogPosition = LOG_START, first: ConfigurationAt = NOBODY) {
    this.#entries = entries.slice();
    this.#base = base;
    this.#configurations = new Configurations(first, base.index, entries);
  }

  get configurations(): Omit<Configurations, 'appended' | 'truncatedFrom' | 'compactedTo'> {
    return this.#configurations;
  }

  /** The last entry that is gone; `LOG_START` when none is. */
  get base(): LogPosition {
    return this.#base;
  }

  get lastIndex(): LogIndex {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex);
  }

  /** The term of the entry at `index`; 0 at index 0, beyond the end, and before the base, as nobody knows it. */
  termAt(index: LogIndex): Term {
    if (index === this.#base.index) return this.#base.term;
    return this.#entries[index - this.#base.index - 1]?.term ?? 0;
  }

  /** @throws RangeError when there is no such entry, or no longer. */
  entryAt(index: LogIndex): Entry {
    const entry = this.#entries[index - this.#base.index - 1];
    if (entry === undefined)
      throw new RangeError(`no entry ${index}: the log has ${this.#base.index + 1} to ${this.lastIndex}`);
    return entry;
  }

  /** The entries from `from` to the end. */
  entriesFrom(from: LogIndex): readonly Entry[] {
    return this.#entries.slice(from - this.#base.index - 1);
  }

  /** As many entries from `from` up to `to` as fit into `maxBytes`, but at least one if there is one. */
  batch(from: LogIndex, to: LogIndex, maxBytes: number): readonly Entry[] {
    const start = from - this.#base.index - 1;
    let bytes = 0;
    let end = start;
    while (end < to - this.#base.index) {
      const entry = this.#entries[end];
      if (entry === undefined) break;
      bytes += entryBytes(entry);
      if (bytes > maxBytes && end > start) break;
      end += 1;
    }
    return this.#entries.slice(start, end);
  }

  /** Log Matching (§5.3): is there an entry at `index` with `term`? Of entries that are gone, every leader has the same. */
  matches(index: LogIndex, term: Term): boolean {
    return index < this.#base.index || (index <= this.lastIndex && this.termAt(index) === term);
  }

  /** §5.4.1: is a log that ends with (`lastTerm`, `lastIndex`) at least as up to date as this one? */
  isUpToDate(lastIndex: LogIndex, lastTerm: Term): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);
  }

  append(entry: Entry): void {
    this.#entries.push(entry);
    if (entry.configuration !== undefined) this.#configurations.appended(this.lastIndex, entry);
  }

  /** Removes the entry at `index` and all that follow it. */
  truncateFrom(index: LogIndex): void {
    this.#entries.length = index - this.#base.index - 1;
    this.#configurations.truncatedFrom(index);
  }

  /** Gives up the entries up to `index`. */
  compactTo(index: LogIndex): void {
    if (index <= this.#base.index) return;
    const base = { index, term: this.termAt(index) };
    this.#entries = this.#entries.slice(index - this.#base.index);
    this.#base = base;
    this.#configurations.compactedTo(index);
  }

  /** Gives up all entries, for a snapshot that ends at `base` (Figure 13). */
  restart(base: LogPosition, configuration: Configuration): void {
    this.#entries = [];
    this.#base = base;
    this.#configurations = new Configurations({ index: base.index, configuration }, base.index, []);
  }

  /**
   * The last place where this log can agree with one that has `term` at `index`: entries after it have higher terms. With
   * it, both sides of a refused AppendEntries skip whole terms (§5.3).
   */
  lastPossibleMatch(index: LogIndex, term: Term): LogIndex {
    let candidate = Math.min(index, this.lastIndex);
    while (candidate > 0 && this.termAt(candidate) > term) candidate -= 1;
    return candidate;
  }
}
