import { z } from 'zod';
import { nodeIdSchema, type LogIndex, type NodeId, type Term } from '../basics/ids';
import { MAX_SHOWN_ENTRIES } from './control/toNode';

export const logRangeSchema = z.strictObject({
  /** Index of the first entry to show, or null to follow the newest entries. */
  fromIndex: z.int().min(1).nullable(),
  count: z.int().min(1).max(MAX_SHOWN_ENTRIES),
});
export type LogRange = z.infer<typeof logRangeSchema>;

export const entryViewSchema = z.object({
  /** The entry's term. 0 if unknown, as for some compacted entries. */
  term: z.int(),
  /**
   * The entry's command, with long keys and values truncated. `load`: a no-op from the background load. `leader`: a new
   * leader's no-op (§8). `servers`: a membership change. `snapshot`: compacted into a snapshot. `unknown`: no node has
   * reported the command, as when its only holder crashed before it was read.
   */
  command: z.discriminatedUnion('type', [
    z.object({ type: z.literal('set'), key: z.string(), value: z.string() }),
    z.object({ type: z.enum(['get', 'delete']), key: z.string() }),
    z.object({
      type: z.literal('servers'),
      voters: z.array(nodeIdSchema),
      learners: z.array(nodeIdSchema),
    }),
    z.object({ type: z.enum(['load', 'leader', 'snapshot', 'unknown']) }),
  ]),
});
export type EntryView = Readonly<z.infer<typeof entryViewSchema>>;

/** A leader's replication progress for one follower (Figure 2). */
export const followerProgressSchema = z.object({
  id: nodeIdSchema,
  matchIndex: z.int(),
  nextIndex: z.int(),
});
export type FollowerProgress = Readonly<z.infer<typeof followerProgressSchema>>;

/** One node's log, as the node itself knew it at `atMs`. */
export interface NodeLog {
  readonly id: NodeId;
  /** Time at which the log was read, cluster ms. The log of a crashed or paused node is not updated. */
  readonly atMs: number;
  /** The entries from `LogsView.fromIndex` on. Fewer than requested if the log ends sooner. */
  readonly entries: readonly EntryView[];
  readonly lastIndex: LogIndex;
  /** Index of the last entry on the node's disk. */
  readonly durableIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  /** Index of the last entry compacted into a snapshot, or 0 if there is none. */
  readonly compactedIndex: LogIndex;
  /** First index that will be overwritten because a different entry is committed there, or null if there is none. */
  readonly replacedFrom: LogIndex | null;
  /** The replication progress of each follower, or null if this node is not a leader. */
  readonly followers: readonly FollowerProgress[] | null;
  /** The keys that changed last, newest first, at most 8, with their applied values. */
  readonly values: readonly { readonly key: string; readonly value: string }[];
  readonly keys: number;
}

/** One index range of all nodes' logs, sent in frames while a window is subscribed. */
export interface LogsView {
  readonly fromIndex: LogIndex;
  /** The highest index in any node's log. */
  readonly lastIndex: LogIndex;
  readonly nodes: readonly NodeLog[];
}

/** The nodes that have an entry at `index` on disk, and since when. Excludes nodes that have compacted it. */
export interface EntryHolders {
  readonly index: LogIndex;
  readonly holders: readonly {
    readonly node: NodeId;
    readonly term: Term;
    /** Time at which the entry became durable on this node, cluster ms. Null if that was before tracking began. */
    readonly sinceMs: number | null;
    /** Whether this node knows the entry to be committed. */
    readonly committed: boolean;
  }[];
}
