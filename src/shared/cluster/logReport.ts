import { z } from 'zod';
import type { NodeId } from '../basics/ids';

/** A list of numbers, not validated because that is slow. Typed arrays cost more to send than short lists. */
const numbers = z.custom<readonly number[]>(Array.isArray);

/** One durable log write by a node. Its entries replace the log from `fromIndex` on. */
export const logWriteSchema = z.object({
  fromIndex: z.int().min(1),
  /** True if a snapshot has replaced all entries before `fromIndex`. */
  afterSnapshot: z.boolean(),
  terms: numbers,
  /** CRC-32 of each entry's command; 0 for a new leader's no-op. */
  digests: numbers,
  /** Time at which the write became durable, cluster ms. Null for entries recovered from disk at startup. */
  durableMs: z.number().nullable(),
  /** The write's place in the node's sequence of events: how many facts of the same report came before it. */
  factsBefore: z.int(),
});
export type LogWrite = Readonly<z.infer<typeof logWriteSchema>>;

export const logNewsSchema = z.object({
  /** The log writes, oldest first. */
  writes: z.array(logWriteSchema),
  /** Index of the last applied entry, never beyond the entries that the node has reported. */
  appliedIndex: z.int(),
  /** Index of the last entry compacted into a snapshot, or 0 if there is none. */
  compactedIndex: z.int(),
});
export type LogNews = Readonly<z.infer<typeof logNewsSchema>>;

/**
 * The entries that a node has written and applied since its last report. A node's reports are always sent, and arrive
 * in order. Entries with the same index and term are identical (Log Matching, §5.3), so their digests match.
 */
export interface LogReport extends LogNews {
  readonly node: NodeId;
  /** True if the node has just started. The single write is then its whole log, and only its snapshot is applied. */
  readonly started: boolean;
}
