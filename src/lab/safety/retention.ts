import type { LogIndex } from '../../shared/basics/ids';
import type { ServerRecord } from './serverRecord';

/** Default limit on the committed entries retained to check servers that lag behind. */
const KEPT_ENTRIES = 100_000;
/** Minimum number of old entries discarded at a time, and the number kept behind the slowest server. */
const FORGOTTEN_AT_ONCE = 2048;
/** When checking a trace, no entry is discarded until all nodes together have written this many (about 600 MB). */
const WHOLE_TRACE_ENTRIES = 2_000_000;

export interface RetentionOptions {
  readonly keptEntries?: number;
  readonly wholeTraceEntries?: number;
}

/** Decides which old entries the checker discards to bound memory, and detects when events go unchecked. */
export class Retention {
  /** True if an event referred to entries that had already been discarded. */
  hasMissed = false;
  readonly #keptEntries: number;
  #writesLeft: number;
  #forgottenTo: LogIndex = 0;

  constructor(
    isTrace: boolean,
    { keptEntries = KEPT_ENTRIES, wholeTraceEntries = WHOLE_TRACE_ENTRIES }: RetentionOptions,
  ) {
    this.#keptEntries = keptEntries;
    this.#writesLeft = isTrace ? wholeTraceEntries : 0;
  }

  get hasForgotten(): boolean {
    return this.#forgottenTo > 0;
  }

  wrote(entries: number): void {
    this.#writesLeft -= entries;
  }

  /** Records that a check needs the entries from `index` on, setting `hasMissed` if any were discarded. */
  needs(index: LogIndex): void {
    this.hasMissed ||= index <= this.#forgottenTo;
  }

  /**
   * Returns the index up to which to discard entries now, or null. Entries are discarded once all servers have applied
   * them, or once they are far behind the newest committed entry.
   */
  due(servers: Iterable<ServerRecord>): LogIndex | null {
    if (this.#writesLeft > 0) return null;
    let [lowest, highest] = [Infinity, 0];
    for (const { highestApplied } of servers) {
      lowest = Math.min(lowest, highestApplied);
      highest = Math.max(highest, highestApplied);
    }
    const index = Math.max(lowest - FORGOTTEN_AT_ONCE, highest - this.#keptEntries);
    // Discard only in large steps, because each step copies the remaining entries.
    if (index - this.#forgottenTo < Math.max(FORGOTTEN_AT_ONCE, (highest - index) / 8)) return null;
    this.#forgottenTo = index;
    return index;
  }
}
