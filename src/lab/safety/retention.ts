import type { LogIndex } from '../../shared/basics/ids';
import type { ServerRecord } from './serverRecord';

/** The committed entries that are kept for servers that are behind. */
const KEPT_ENTRIES = 100_000;
/** Entries are forgotten this many at a time, and at least this many are kept. */
const FORGOTTEN_AT_ONCE = 2048;
/** Of a trace, nothing is forgotten until its nodes have written this many entries in all: some 600 MB. */
const WHOLE_TRACE_ENTRIES = 2_000_000;

export interface RetentionOptions {
  readonly keptEntries?: number;
  readonly wholeTraceEntries?: number;
}

/** Decides which entries are forgotten to bound memory, and notices when that leaves something unchecked. */
export class Retention {
  /** An event concerned entries that were already forgotten. */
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

  /** An event must be compared with the entries from `index` on. */
  needs(index: LogIndex): void {
    this.hasMissed ||= index <= this.#forgottenTo;
  }

  /** Up to where to forget now: what all servers have applied, and what is far behind the newest committed entry. */
  due(servers: Iterable<ServerRecord>): LogIndex | null {
    if (this.#writesLeft > 0) return null;
    let [lowest, highest] = [Infinity, 0];
    for (const { highestApplied } of servers) {
      lowest = Math.min(lowest, highestApplied);
      highest = Math.max(highest, highestApplied);
    }
    const index = Math.max(lowest - FORGOTTEN_AT_ONCE, highest - this.#keptEntries);
    // Each time, the entries that stay are moved.
    if (index - this.#forgottenTo < Math.max(FORGOTTEN_AT_ONCE, (highest - index) / 8)) return null;
    this.#forgottenTo = index;
    return index;
  }
}
