import { z } from 'zod';
import { nodeIdSchema, type LogIndex, type NodeId, type Term } from '../basics/ids';

const key = z.string().min(1).max(200);

export const operationSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('set'), key, value: z.string().max(2000) }),
  z.strictObject({ type: z.literal('get'), key }),
  z.strictObject({ type: z.literal('delete'), key }),
]);
export type Operation = z.infer<typeof operationSchema>;

export const clientCommandSchema = z.strictObject({
  operation: operationSchema,
  /** The node to contact first, or null for the leader. A follower redirects to its leader. */
  through: z.nullable(nodeIdSchema),
});
export type ClientCommand = z.infer<typeof clientCommandSchema>;

/** A node that received a client command but did not execute it. */
export interface Detour {
  readonly node: NodeId;
  /**
   * `redirected`: the node named its leader. `declined`: it knew no leader, or was transferring its leadership. `gone`:
   * it crashed or lost leadership before replying, so it may have appended the command.
   */
  readonly why: 'redirected' | 'declined' | 'gone';
  /** Set if the node was running but could not reach a majority. */
  readonly isCutOff?: true;
}

export type CommandOutcome = { readonly detours: readonly Detour[]; readonly tookMs: number } & (
  | {
      /** The command succeeded. A `get` appends no entry: it read the state committed up to `index`. */
      readonly status: 'committed';
      readonly index: LogIndex;
      readonly term: Term;
      readonly answeredBy: NodeId;
      /** The nodes known to have the entry on disk when the reply arrived. */
      readonly onDisk: readonly NodeId[];
      /** The value that `get` read. Null if the key has no value, and for other operations. */
      readonly value: string | null;
      /** True if `delete` found no such key. */
      readonly missing: boolean;
    }
  /** The command was definitely not applied, e.g. because it was too large. `why` is a full sentence. */
  | { readonly status: 'refused'; readonly why: string }
  /** The command may or may not be in the log. `why` is a full sentence. */
  | { readonly status: 'unknown'; readonly why: string }
);
