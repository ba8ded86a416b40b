import { z } from 'zod';
import { typedPathSchema } from './programs';

/** The connection flags of `raft-lab watch`. The window's requests never use ETCDCTL_* variables. */
export const watchRequestSchema = z.strictObject({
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

/** A leadership change (see `WatchEvent`) or a member's pause in a watched etcd cluster. */
export interface WatchEntry {
  readonly type: 'leads' | 'lost' | 'elected' | 'back' | 'pause';
  /** Time of the event, or the start of a pause, in Unix ms. */
  readonly atMs: number;
  readonly member: string;
  readonly term: number | null;
  /** The time since a leader was last seen, or the length of the pause. */
  readonly ms: number | null;
  readonly text: string;
}

export interface AdviseCommand {
  /** The command line. Only numbers from the servers go into it, so it needs no quoting in any shell. */
  readonly command: string;
  readonly notes: readonly string[];
}

export interface WatchSummary {
  /** Name and value rows of the summary. A row with an empty name continues the previous row. */
  readonly rows: readonly (readonly [name: string, value: string])[];
  readonly advise: AdviseCommand;
}

export interface WatchProgress {
  /** Start and end of the watch, in Unix ms. `toMs` is the current time if the watch is still running. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The entries that the window does not have yet, in the order in which they were detected. */
  readonly entries: readonly WatchEntry[];
  /** The watched endpoints. URLs have their credentials removed. */
  readonly endpoints: readonly { readonly url: string; readonly isResponding: boolean }[];
  readonly notes: readonly string[];
  /** The final summary, or null until the watch has ended. */
  readonly summary: WatchSummary | null;
}
