import type { LogIndex, Term } from '../basics/ids';

/** A compact form of log entries: each entry's term and a 32-bit digest of its command. */
export interface EntryMarks {
  readonly terms: readonly Term[];
  readonly digests: readonly number[];
}

/** An action of a Raft server that is relevant to the safety properties in Figure 3 of the Raft paper. */
export type RaftHappening =
  /**
   * The server started with the given log. Entries up to `afterIndex` are in a snapshot and count as committed. Without
   * `log`, the server keeps the log it wrote before, which is empty on its first start. `members` lists all voters of
   * the cluster.
   */
  | {
      readonly type: 'started';
      readonly log?: EntryMarks & { readonly afterIndex: LogIndex };
      readonly members?: readonly string[];
    }
  | { readonly type: 'crashed' }
  | { readonly type: 'voted'; readonly term: Term; readonly candidate: string }
  | { readonly type: 'becameLeader'; readonly term: Term }
  | { readonly type: 'steppedDown' }
  /** The server replaced its log from `fromIndex` onward with these entries. */
  | ({ readonly type: 'wrote'; readonly fromIndex: LogIndex } & EntryMarks)
  /** The server applied its log up to `index`. `term` is its current term; if omitted, the checker derives a bound. */
  | { readonly type: 'applied'; readonly index: LogIndex; readonly term?: Term }
  /** A snapshot replaced the server's state and its log up to `index`. */
  | { readonly type: 'installedSnapshot'; readonly index: LogIndex };

export interface EventOrigin {
  /** Time of the event on a monotonic clock, ms. */
  readonly atMs?: number;
  /** Name of the file that the event was read from, unique within a trace. */
  readonly file?: string;
  /** The event's 1-based line number in its file. */
  readonly line?: number;
}

export type RaftEvent = RaftHappening & EventOrigin & { readonly node: string };
export type RaftEventOf<T extends RaftEvent['type']> = Extract<RaftEvent, { type: T }>;
