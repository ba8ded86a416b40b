import { z } from 'zod';
import { typedPathSchema } from './programs';

/** The connection flags of `raft-lab watch`. The window's requests never use ETCDCTL_* variables. */
export const watchRequestSchema = z.strictObject({
  /** Separated by commas. */
  endpoints: z
    .string()
    .max(10_000)
    .regex(/[^\s,]/, 'must name an endpoint'),
  cluster: z.boolean(),
  cacert: typedPathSchema.optional(),
  cert: typedPathSchema.optional(),
  key: typedPathSchema.optional(),
  insecureSkipTlsVerify: z.boolean(),
  login: z.strictObject({ user: z.string().min(1).max(1000), password: z.string().max(1000) }).optional(),
});
export type WatchRequest = z.infer<typeof watchRequestSchema>;

/** A change of leadership as `WatchEvent` has it, or a pause of a member. */
export interface WatchEntry {
  readonly type: 'leads' | 'lost' | 'elected' | 'back' | 'pause';
  /** Unix time. Of a pause, its start. */
  readonly atMs: number;
  readonly member: string;
  readonly term: number | null;
  /** The time since a leader was last seen, or the length of the pause. */
  readonly ms: number | null;
  readonly text: string;
}

/** A command of the advisor that carries what a watch saw. */
export interface AdviseCommand {
  /** Holds nothing but numbers from the servers, and needs no quoting in any shell. */
  readonly command: string;
  /** What the command assumes or lacks. */
  readonly notes: readonly string[];
}

export interface WatchSummary {
  /** An empty name continues the row above. */
  readonly rows: readonly (readonly [name: string, value: string])[];
  readonly advise: AdviseCommand;
}

export interface WatchProgress {
  /** Unix time. `toMs` is now, or when the watch ended. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Those after the ones that the window has, in the order in which they became known. */
  readonly entries: readonly WatchEntry[];
  /** Their URLs, without credentials. */
  readonly endpoints: readonly { readonly url: string; readonly isResponding: boolean }[];
  /** The latest ones. */
  readonly notes: readonly string[];
  /** Null until the watch has ended. */
  readonly summary: WatchSummary | null;
}
