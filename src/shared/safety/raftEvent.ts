import type { LogIndex, Term } from '../basics/ids';

/** Log entries in short: of each its term, and 32 bits that its command determines. */
export interface EntryMarks {
  readonly terms: readonly Term[];
  readonly digests: readonly number[];
}

/** What a Raft server did, as far as the properties of the Raft paper's Figure 3 depend on it. */
export type RaftHappening =
  /**
   * It runs with this log. `afterIndex`: entries up to there are in a snapshot, so they are those that were committed.
   * Without a `log` it has what it wrote before, and nothing at its first start. `members`: all voters of the cluster.
   */
  | {
      readonly type: 'started';
      readonly log?: EntryMarks & { readonly afterIndex: LogIndex };
      readonly members?: readonly string[];
    }
  | { readonly type: 'crashed' }
  | { readonly type: 'voted'; readonly term: Term; readonly candidate: string }
  | { readonly type: 'becameLeader'; readonly term: Term }
  /** It leads no more. */
  | { readonly type: 'steppedDown' }
  /** These entries replace its log from `fromIndex` on. */
  | ({ readonly type: 'wrote'; readonly fromIndex: LogIndex } & EntryMarks)
  /** It has applied its log up to `index`. `term` is its current one; without it, a bound is derived from the trace. */
  | { readonly type: 'applied'; readonly index: LogIndex; readonly term?: Term }
  /** A snapshot replaced its state, and its log, up to `index`. */
  | { readonly type: 'installedSnapshot'; readonly index: LogIndex };

/** Where an event comes from, for those who look it up. */
export interface EventOrigin {
  /** Monotonic ms. */
  readonly atMs?: number;
  /** The name of the file that it was read from. No two files of a trace have the same. */
  readonly file?: string;
  /** In that file, from 1. */
  readonly line?: number;
}

export type RaftEvent = RaftHappening & EventOrigin & { readonly node: string };
export type RaftEventOf<T extends RaftEvent['type']> = Extract<RaftEvent, { type: T }>;
