import { z } from 'zod';
import type { NodeId } from '../basics/ids';

/** A typed array costs more to send than a short list, and a check of each number more than a long one. */
const numbers = z.custom<readonly number[]>(Array.isArray);

/** Entries that a node has on its disk. They replace its log from `fromIndex` on, as one write. */
export const logWriteSchema = z.object({
  fromIndex: z.int().min(1),
  /** A snapshot has taken the place of all entries before `fromIndex`, whatever they were. */
  afterSnapshot: z.boolean(),
  /** The term of each entry. */
  terms: numbers,
  /** CRC-32 of each entry's command; 0 for a new leader's no-op. */
  digests: numbers,
  /** When it was durable, monotonic ms; null for what a node found on its disk when it started. */
  durableMs: z.number().nullable(),
});
export type LogWrite = Readonly<z.infer<typeof logWriteSchema>>;

export const logNewsSchema = z.object({
  /** Oldest first. */
  writes: z.array(logWriteSchema),
  /** Entries up to here are applied; never beyond those that the node has reported. */
  appliedIndex: z.int(),
  /** Entries up to here are gone, and a snapshot has what they did; 0 while all are there. */
  compactedIndex: z.int(),
});
export type LogNews = Readonly<z.infer<typeof logNewsSchema>>;

/**
 * What a node has written and applied since its last report. Reports of one node come in order, and always, whether
 * anybody looks or not. Two entries with the same term at the same index are the same (Log Matching, §5.3), and then have
 * the same digest.
 */
export interface LogReport extends LogNews {
  readonly node: NodeId;
  /** The node has a new process. The one write is its whole log, and only what its snapshot did is applied. */
  readonly started: boolean;
}
