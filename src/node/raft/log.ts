import type { LogIndex, Term } from '../../shared/basics/ids';
import { CONFIGURATION_BYTES, Configurations, type ConfigurationAt } from './configuration';
import type { Configuration, Entry, LogPosition } from './types';

/** Encoded size of an entry in an AppendEntries, excluding its command, bytes. */
export const ENTRY_OVERHEAD_BYTES = 9;

export function entryBytes(entry: Entry): number {
  if (entry.command !== null) return ENTRY_OVERHEAD_BYTES + entry.command.length;
  return ENTRY_OVERHEAD_BYTES + (entry.configuration === undefined ? 0 : CONFIGURATION_BYTES);
}

/** Approximate memory use of an entry, excluding its command, bytes. */
export const ENTRY_OBJECT_BYTES = 200;

export const LOG_START: LogPosition = { index: 0, term: 0 };

const NOBODY: ConfigurationAt = { index: 0, configuration: { voters: [], learners: [] } };

/**
 * The replicated log (§5.3). Indexes start at 1. After compaction (§7), the log begins just after `base`. Compacted
 * entries are committed, so they match the log of every later leader.
 */
export class RaftLog {
  /** The entries after the base. Log index `i` is at array position `i - base.index - 1`. */
  #entries: Entry[];
  #base: LogPosition;
  /** The cluster configurations in the log, updated whenever entries are appended or removed. */
  #configurations: Configurations;

  /** @param first the initial configuration, such as a snapshot's; only entries after `first.index` override it */
  constructor(entries: readonly Entry[], base: LogPosition = LOG_START, first: ConfigurationAt = NOBODY) {
    this.#entries = entries.slice();
    this.#base = base;
    this.#configurations = new Configurations(first, base.index, entries);
  }

  get configurations(): Omit<Configurations, 'appended' | 'truncatedFrom' | 'compactedTo'> {
    return this.#configurations;
  }

  /** Position of the last compacted entry, or `LOG_START` if the log was never compacted. */
  get base(): LogPosition {
    return this.#base;
  }

  get lastIndex(): LogIndex {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex);
  }

  /** Returns the term of the entry at `index`, or 0 at index 0, past the end, and before the compacted base. */
  termAt(index: LogIndex): Term {
    if (index === this.#base.index) return this.#base.term;
    return this.#entries[index - this.#base.index - 1]?.term ?? 0;
  }

  /** @throws RangeError if the entry does not exist or was compacted */
  entryAt(index: LogIndex): Entry {
    const entry = this.#entries[index - this.#base.index - 1];
    if (entry === undefined)
      throw new RangeError(`no entry ${index}: the log has ${this.#base.index + 1} to ${this.lastIndex}`);
    return entry;
  }

  entriesFrom(from: LogIndex): readonly Entry[] {
    return this.#entries.slice(from - this.#base.index - 1);
  }

  /** Returns the entries from `from` to `to` inclusive that fit in `maxBytes`, but at least one if any exists. */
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

  /** True if the entry at `index` has `term` (Log Matching, §5.3) or is compacted, as every leader then has it. */
  matches(index: LogIndex, term: Term): boolean {
    return index < this.#base.index || (index <= this.lastIndex && this.termAt(index) === term);
  }

  /** True if a log that ends with (`lastTerm`, `lastIndex`) is at least as up to date as this log (§5.4.1). */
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

  /** Discards the entries up to and including `index`. */
  compactTo(index: LogIndex): void {
    if (index <= this.#base.index) return;
    const base = { index, term: this.termAt(index) };
    this.#entries = this.#entries.slice(index - this.#base.index);
    this.#base = base;
    this.#configurations.compactedTo(index);
  }

  /** Discards the whole log and restarts it after a snapshot that ends at `base` (Figure 13). */
  restart(base: LogPosition, configuration: Configuration): void {
    this.#entries = [];
    this.#base = base;
    this.#configurations = new Configurations({ index: base.index, configuration }, base.index, []);
  }

  /**
   * Returns the highest index up to `index` whose term is at most `term`: the last point where this log can match a log
   * with `term` at `index`. Lets both sides of a refused AppendEntries skip whole terms (§5.3).
   */
  lastPossibleMatch(index: LogIndex, term: Term): LogIndex {
    let candidate = Math.min(index, this.lastIndex);
    while (candidate > 0 && this.termAt(candidate) > term) candidate -= 1;
    return candidate;
  }
}
